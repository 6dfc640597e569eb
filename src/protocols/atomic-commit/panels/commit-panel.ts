import type { JSX } from 'react';
import type { PanelProps, ProtocolPanel } from '../../../ui/panels/panel';
import type { AtomicCommit } from '../model/state';

export type CommitPanelProps = PanelProps<AtomicCommit>;

/**
 * The inspector knows no protocol, so its panels take the world of any protocol. The cast is safe because the registry uses
 * these panels only for runs of this family.
 */
export function commitPanel(
  id: string,
  labelId: string,
  component: (props: CommitPanelProps) => JSX.Element,
): ProtocolPanel {
  return { id, labelId, component: component as unknown as ProtocolPanel['component'] };
}
