import type { ProtocolPanel } from '../../../ui/panels/panel';
import { DiskPanel } from './disk-panel';
import { LogPanel } from './log-panel';
import { zooKeeperPanel } from './zookeeper-panel';

export const overview = null;
export const panels: readonly ProtocolPanel[] = [
  zooKeeperPanel('log', 'inspector.tab.log', LogPanel),
  zooKeeperPanel('disk', 'zookeeper.panel.disk', DiskPanel),
];
