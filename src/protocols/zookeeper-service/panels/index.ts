import type { Overview, ProtocolPanel } from '../../../ui/panels/panel';
import { panels as ofAgreement } from '../../zookeeper/panels';
import { toolOf } from '../explain/search-hints';
import { ConsistencyDialog } from './consistency/consistency-dialog';
import { ShowConsole } from './console/show-console';
import { RecipePanel, ThreadsPanel, WatchesPanel } from './inspector/client-panels';
import { OpenProcessors, ProcessorsPanel } from './inspector/processors-panel';
import { clientPanel, serverPanel, servicePanel, withoutClients } from './inspector/service-panel';
import { SessionsPanel } from './inspector/sessions-panel';
import { StartUpPanel } from './inspector/start-up-panel';
import { TreeDialog } from './inspector/tree-dialog';
import { needingClients, needingZooKeeper } from './service-run';
import { ZooCfgDialog } from './zoo-cfg/zoo-cfg-dialog';

const tool = (name: string, component: NonNullable<Overview['component']>): Overview => ({
  ...toolOf(name),
  component,
});

export const overview = tool(
  'processors',
  needingClients('processors', OpenProcessors, ['C1 create /a v', 'run until leader sends PROPOSAL']),
);
export const panels: readonly ProtocolPanel[] = [
  serverPanel('sessions', SessionsPanel),
  serverPanel('processors', ProcessorsPanel),
  servicePanel('start-up', StartUpPanel),
  ...ofAgreement.map(withoutClients),
  clientPanel('threads', ThreadsPanel),
  clientPanel('watches', WatchesPanel),
  clientPanel('recipe', RecipePanel),
];
export const tools: readonly Overview[] = [
  tool('console', needingZooKeeper('console', ShowConsole)),
  tool('consistency', needingClients('consistency', ConsistencyDialog)),
  tool('tree', needingZooKeeper('tree', TreeDialog)),
  tool('zoo-cfg', ZooCfgDialog),
];
