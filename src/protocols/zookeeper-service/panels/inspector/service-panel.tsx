import type { JSX } from 'react';
import type { PanelProps, ProtocolPanel } from '../../../../ui/panels/panel';
import type { ClientContext } from '../../model/client/state';
import { clientOf, serversIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { usePanelWords } from '../use-panel-words';
import './panels.css';

type ServicePanelProps = PanelProps<Service>;
export type ClientProps = ServicePanelProps & { readonly client: ClientContext };

const serverKinds: readonly Service['kind'][] = ['participant', 'observer'];

/** The inspector does not know the types of the protocol. The page shows these panels only for its runs. */
const servicePanel = (
  id: string,
  component: (props: ServicePanelProps) => JSX.Element,
  kinds = serverKinds,
): ProtocolPanel => ({
  ...{ id, kinds, labelId: `zookeeper.service.panel.${id}` },
  component: component as unknown as ProtocolPanel['component'],
});

export const clientPanel = (id: string, Panel: (props: ClientProps) => JSX.Element): ProtocolPanel =>
  servicePanel(
    id,
    (props) => {
      const client = clientOf(props.process);
      return client === null ? <Note id="down" /> : <Panel {...props} client={client} />;
    },
    ['client'],
  );

/** A panel of the agreement. It must not see the clients. */
export function withoutClients(panel: ProtocolPanel): ProtocolPanel {
  const Panel = panel.component;
  const { component, kinds } = servicePanel(panel.id, ({ world, before, ...rest }) => {
    const props = { ...rest, world: serversIn(world), before: before && serversIn(before) };
    return <Panel {...(props as unknown as PanelProps)} />;
  });
  return { ...panel, component, kinds };
}

export function Note({ id }: { readonly id: string }): JSX.Element {
  return <p className="panel-note">{usePanelWords()(id)}</p>;
}
