import type { Sentence } from '../../../../kernel/describe';
import type { Instant } from '../../../../kernel/ids';
import { mapGet } from '../../../../kernel/persistent-map';
import type { Facts } from '../../../../kernel/protocol';
import type { Claim } from '../../../../kernel/story';
import { slice } from '../../../../kernel/vector';
import { nameIn, processOf } from '../../../../kernel/world';
import { findNode } from '../../../zookeeper/model/data/data-tree';
import { withoutChroot } from '../../model/client/paths';
import { type ClientContext, isConnected } from '../../model/client/state';
import { watchedPaths } from '../../model/client/watches';
import { linkAt, servingOf } from '../../model/server/turn';
import { clientOf, clientsIn, serverOf } from '../../model/servers-only';
import { type Milestone, shortPath } from '../overview';
import { clientIn, type Event, lastBefore, told } from './event';
import { recipeIn, say } from './say';

const isNodeEvent = ({ milestone, facts }: Pick<Milestone, 'milestone' | 'facts'>): boolean =>
  milestone === 'notified' && String(facts.event).startsWith('Node');

/** In these recipes each event matters. The others show what they make of it. */
const competing = ['lock', 'shared_lock', 'herd_lock', 'master', 'own'];

export function eventClaim(event: Event, facts: Facts): Claim | null {
  const client = clientIn(event);
  if (client === null || !isNodeEvent({ milestone: 'notified', facts })) return null;
  const { program, options } = client;
  const recipe = program === null || program.waitsFor === 'end' ? 'own' : recipeIn(event.world, program.name);
  if (!competing.includes(recipe) && lastBefore(event, (each) => each.process === event.actor && isNodeEvent(each)))
    return null;
  if (recipe === 'herd_lock' && program?.shows?.key === 'waits') return told(event, 'woken', {});
  const { occurrence } = event.step;
  const path = `${options.chroot}${facts.path}`;
  const kinds = {
    late: facts.zxid === '-',
    queued: occurrence.type === 'event' && occurrence.event.kind === 'timer',
    replaced: isLasting(client, path) && facts.event !== 'NodeChildrenChanged' && isReplaced(event, client, path),
    lasting: isLasting(client, path),
    inLine: (recipe === 'lock' || recipe === 'shared_lock') && program?.shows?.key === 'waits',
  };
  const [kind = 'once'] = Object.entries(kinds).find(([, fits]) => fits) ?? [];
  return told(event, 'notified', {
    event: facts.event ?? null,
    path: shortPath(String(facts.path), facts.event === 'NodeChildrenChanged' ? 10 : 12),
    kind,
  });
}

const isLasting = (client: ClientContext, path: string): boolean =>
  watchedPaths(client, 'persistent').includes(path) ||
  watchedPaths(client, 'recursive').some((above) => above === '/' || `${path}/`.startsWith(`${above}/`));

/** Whether its server has no lasting watch of the client for a path, although the client has one. */
function isReplaced({ world, actor }: Event, client: ClientContext, path: string): boolean {
  const server = client.server === null ? null : serverOf(processOf(world, client.server));
  if (server === null) return false;
  const paths = [path, ...watchedPaths(client, 'recursive').filter((above) => path.startsWith(above))];
  return !paths
    .flatMap((each) => mapGet(servingOf(server).watches.data, each) ?? [])
    .some(({ link, mode }) => mode !== 'once' && linkAt(server, link)?.stream?.client === actor);
}

/** Says that a client has not heard of a write, because its watch had fired before the write was asked for. */
export function usedUpWatch(event: Event, path: string, askedAt: Instant): Sentence | null {
  const deaf = clientsIn(event.world).find((process) => {
    const client = clientOf(process);
    if (client === null || !isConnected(client) || client.program !== null || client.options.listeners !== 'none')
      return false;
    const { chroot } = client.options;
    const own = withoutChroot(chroot, path);
    const fired = lastBefore(
      event,
      (each) => each.process === process.id && each.facts.event === 'NodeDataChanged' && each.facts.path === own,
    );
    const isWatching = isLasting(client, path) || watchedPaths(client, 'data').includes(path);
    const isIdle = client.pending.length === 0 && client.waitingEvents.length === 0;
    return fired !== undefined && fired.at <= askedAt && path.startsWith(chroot) && isIdle && !isWatching;
  });
  return deaf === undefined ? null : say('because.usedUp', { other: nameIn(event.world, deaf.id) });
}

/** A znode that the client waits for, and that was created and deleted while it was away. */
export function unseenZnode(event: Event): string | null {
  const client = clientIn(event);
  const server = client?.server == null ? null : serverOf(processOf(event.world, client.server));
  if (client === null || server === null) return null;
  const absent = watchedPaths(client, 'exists').filter((path) => findNode(server.tree, path) === null);
  if (absent.length === 0) return null;
  for (const { zxid, body } of slice(server.stable.history, 0, server.applied))
    if (zxid > client.lastZxid && body.type === 'create' && absent.includes(body.path)) return body.path;
  return null;
}
