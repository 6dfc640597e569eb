import type { JSX } from 'react';
import { processOf } from '../../../../engine/kernel/world';
import type { PanelProps, ProtocolPanel } from '../../../../ui/panels/panel';
import type { ServerContext } from '../../../zookeeper/model/state';
import type { ClientContext } from '../../model/client/state';
import { clientOf, serverOf, serversIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { usePanelWords } from '../use-panel-words';
import './panels.css';

export type ServicePanelProps = PanelProps<Service>;
/** `earlier` is the server before the last step. */
export type ServerProps = ServicePanelProps & {
  readonly server: ServerContext;
  readonly earlier: ServerContext | null;
};
export type ClientProps = ServicePanelProps & { readonly client: ClientContext };

const serverKinds: readonly Service['kind'][] = ['participant', 'observer'];

/** The inspector does not know the types of the protocol. The page shows these panels only for its runs. */
export const servicePanel = (
  id: string,
  component: (props: ServicePanelProps) => JSX.Element,
  kinds = serverKinds,
): ProtocolPanel => ({
  ...{ id, kinds, labelId: `zookeeper.service.panel.${id}` },
  component: component as unknown as ProtocolPanel['component'],
});

/** A panel about the memory of a server. */
export const serverPanel = (id: string, Panel: (props: ServerProps) => JSX.Element): ProtocolPanel =>
  servicePanel(id, (props) => {
    const server = serverOf(props.process);
    const earlier = props.before && serverOf(processOf(props.before, props.process.id));
    return server === null ? <Note id="down" /> : <Panel {...props} server={server} earlier={earlier} />;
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

/** A queue or a table can have thousands of entries. */
const mostItems = 8;

/** The first lines of a list. An empty one says so, unless it is `isQuiet`. */
export function Items({
  lines,
  isQuiet = false,
}: {
  readonly lines: readonly string[];
  readonly isQuiet?: boolean;
}): JSX.Element | null {
  const say = usePanelWords();
  if (lines.length === 0) return isQuiet ? null : <Note id="none" />;
  return (
    <ul className="service-items">
      {lines.slice(0, mostItems).map((line, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two lines can be equal, and they have no state
        <li key={i}>{line}</li>
      ))}
      {lines.length > mostItems ? (
        <li className="is-more">{say('more', { count: lines.length - mostItems })}</li>
      ) : null}
    </ul>
  );
}
