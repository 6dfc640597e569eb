import type { JSX } from 'react';
import type { PanelProps, ProtocolPanel } from '../../../ui/panels/panel';
import type { ZooKeeper } from '../model/state';

export type ZooKeeperPanelProps = PanelProps<ZooKeeper>;

/**
 * Makes a panel for the inspector, which does not know the protocol's types. The cast is safe, because the page shows
 * these panels only for runs of ZooKeeper.
 */
export function zooKeeperPanel(
  id: string,
  labelId: string,
  component: (props: ZooKeeperPanelProps) => JSX.Element,
): ProtocolPanel {
  return { id, labelId, component: component as unknown as ProtocolPanel['component'] };
}
