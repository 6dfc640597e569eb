import type { JSX } from 'react';
import { mapGet } from '../../../../engine/kernel/persistent-map';
import type { Facts } from '../../../../engine/kernel/protocol';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn, type World } from '../../../../engine/kernel/world';
import type { DataNode, TxnBody } from '../../../zookeeper/model/data/data-tree';
import type { ServerContext } from '../../../zookeeper/model/state';
import { shortZxid } from '../../../zookeeper/model/zxid';
import { ZnodeTree } from '../../../zookeeper/panels/znodes-panel';
import { ownerOf, withoutZeros } from '../../explain/overview';
import { linkAt, servingOf } from '../../model/server/turn';
import { serverOf } from '../../model/servers-only';
import { askerOf, type Service } from '../../model/state';
import { aclText } from '../../model/tree/acl';
import { usePanelWords } from '../use-panel-words';
import { Items, type ServerProps } from './service-panel';

/** The tree of a server with owners, permissions and watches, and why znodes have disappeared. */
export function ZnodesPanel({
  server,
  earlier,
  world,
  wanted = '/',
}: Pick<ServerProps, 'server' | 'earlier' | 'world'> & { readonly wanted?: string }): JSX.Element {
  const say = usePanelWords();
  const servers = world.processes.flatMap((process) => serverOf(process) ?? []);
  const lifeOf = ({ ephemeralOwner, cleanup }: DataNode): string | null => {
    if (ephemeralOwner !== 0) return say('znodes.ephemeral', { client: ownerOf(world, ephemeralOwner) });
    if (typeof cleanup === 'number') return `TTL ${cleanup} ms`;
    return cleanup === 'container' ? say('znodes.container') : null;
  };
  const markOf = (path: string, node: DataNode): string => {
    const clients = [...new Set(watchesOn(path, server, world).map(({ client }) => client))];
    const owner = node.ephemeralOwner === 0 ? lifeOf(node) : ownerOf(world, node.ephemeralOwner);
    return [owner && `(${owner})`, clients.length > 0 && `◉ ${clients.join(' ')}`].filter(Boolean).join(' ');
  };
  const detailOf = (path: string, node: DataNode): JSX.Element => (
    <>
      <p>{lifeOf(node) ?? say('znodes.persistent')}</p>
      <p>ACL {aclText(node.acl)}</p>
      <h3>◉ {say('znodes.watches')}</h3>
      <Items
        lines={servers.flatMap((each) =>
          watchesOn(path, each, world).map(({ client, kind }) =>
            say('znodes.watch', { client, server: nameIn(world, each.self), kind: say(`watch.${kind}`) }),
          ),
        )}
      />
    </>
  );
  const deletions = deletionsIn(server, world).map(({ cause, values }) => say(`znodes.deleted.${cause}`, values));
  return (
    <ZnodeTree tree={server.tree} before={earlier?.tree ?? null} {...{ wanted, markOf, detailOf }}>
      <Deletions lines={deletions} />
    </ZnodeTree>
  );
}

/** The newest one is always visible. The others would push the details of a znode out of sight. */
function Deletions({ lines }: { readonly lines: readonly string[] }): JSX.Element | null {
  const say = usePanelWords();
  if (lines.length === 0) return null;
  return (
    <>
      <h3>{say('znodes.deleted')}</h3>
      <Items lines={lines.slice(0, 1)} />
      {lines.length > 1 && (
        <details>
          <summary>{say('more', { count: lines.length - 1 })}</summary>
          <Items lines={lines.slice(1)} />
        </details>
      )}
    </>
  );
}

/** A server knows only the watches of its own clients. One that lasts is in both tables. */
function watchesOn(path: string, server: ServerContext, world: World<Service>) {
  return (['data', 'children'] as const).flatMap((table) =>
    (mapGet(servingOf(server).watches[table], path) ?? []).flatMap(({ link, mode }) => {
      const client = linkAt(server, link)?.stream?.client;
      if (client === undefined || (mode !== 'once' && table === 'children')) return [];
      return { client: nameIn(world, client), kind: mode === 'once' ? table : mode };
    }),
  );
}

/** It looks for deletions only in this many of the last transactions. */
const mostTransactions = 100;

const deletedBy = (body: TxnBody): readonly string[] =>
  'parts' in body ? body.parts.flatMap(deletedBy) : body.type === 'delete' ? [body.path] : [];

/** The newest first. */
function deletionsIn(
  { stable, applied }: ServerContext,
  world: World<Service>,
): readonly { cause: string; values: Facts }[] {
  return [...slice(stable.history, Math.max(0, applied - mostTransactions), applied)].reverse().flatMap((txn) => {
    const { body, zxid } = txn;
    const { client: asker = null, call, server = 0 } = askerOf(txn) ?? {};
    const isEnd = body.type === 'closeSession';
    const cause = isEnd ? (asker === null ? 'expired' : 'closed') : call === 'deleteContainer' ? 'reaped' : 'asked';
    const client = isEnd ? ownerOf(world, body.session) : nameIn(world, asker ?? server);
    return deletedBy(body).map((path) => ({
      cause,
      values: { client, path: withoutZeros(path), zxid: shortZxid(zxid) },
    }));
  });
}
