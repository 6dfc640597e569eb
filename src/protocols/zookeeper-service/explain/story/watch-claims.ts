import type { Instant } from '../../../../engine/kernel/ids';
import { mapGet } from '../../../../engine/kernel/persistent-map';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { at, slice } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { findNode, type TxnBody } from '../../../zookeeper/model/data/data-tree';
import { parentPath } from '../../../zookeeper/model/data/znode-path';
import { shortZxid } from '../../../zookeeper/model/zxid';
import { withoutChroot } from '../../model/client/paths';
import { type ClientContext, isConnected } from '../../model/client/state';
import { watchedPaths } from '../../model/client/watches';
import { linkAt, servingOf } from '../../model/server/turn';
import { clientOf, clientsIn, serverOf } from '../../model/servers-only';
import { type Milestone, shortPath } from '../overview';
import { isInWave, waveClaim } from './crowds';
import { clientIn, type Event, lastBefore, told, toldFact } from './event';
import type { Claim } from './kinds';
import { fact, recipeIn, say } from './say';

const isNodeEvent = ({ milestone, facts }: Pick<Milestone, 'milestone' | 'facts'>): boolean =>
  milestone === 'notified' && String(facts.event).startsWith('Node');

/** In these recipes each event matters. The others show what they make of it. */
const competing = ['lock', 'shared_lock', 'herd_lock', 'master', 'own'];

/** A watcher that takes this many milliseconds is what a run is about. */
const slowCallback = 100;

export function eventClaim(event: Event, facts: Facts): Claim | null {
  const client = clientIn(event);
  if (client === null || !isNodeEvent({ milestone: 'notified', facts })) return null;
  const { program, options } = client;
  const recipe = program === null || program.waitsFor === 'end' ? 'own' : recipeIn(event.world, program.name);
  const isLate = facts.zxid === '-';
  if (isInWave(event, facts)) return waveClaim(event, facts);
  const isKnown = (each: Milestone): boolean => each.process === event.actor && isNodeEvent(each);
  if (!isLate && !competing.includes(recipe) && lastBefore(event, isKnown)) return null;
  const { occurrence } = event.step;
  const path = `${options.chroot}${facts.path}`;
  const kinds = {
    late: isLate,
    queued: occurrence.type === 'event' && occurrence.event.kind === 'timer',
    replaced: isLasting(client, path) && facts.event !== 'NodeChildrenChanged' && isReplaced(event, client, path),
    slow: options.callbacks >= slowCallback && program === null,
    lasting: isLasting(client, path),
    inLine: (recipe === 'lock' || recipe === 'shared_lock') && program?.shows?.key === 'waits',
  };
  const [kind = 'once'] = Object.entries(kinds).find(([, fits]) => fits) ?? [];
  const together = eventsTogether(event, isLate);
  const paths = [...new Set(together.map((each) => shortPath(String(each.facts.path), 8)))];
  const values = {
    ...{ event: facts.event ?? null, kind, count: together.length, isLate, ms: options.callbacks },
    path: shortPath(String(facts.path), facts.event === 'NodeChildrenChanged' ? 10 : 12),
  };
  const named = paths.slice(0, paths.join().length > 16 ? 2 : 3);
  const because = fact('because.events', { isLate, paths: named, more: named.length < paths.length });
  return toldFact(event, 'notified', values, together.length > 1 ? { because } : {});
}

/** An event has arrived while the watcher still handles an earlier one. */
export function waitingEventClaim(event: Event): Claim | null {
  const [running, ...waiting] = clientIn(event)?.waitingEvents ?? [];
  const path = waiting.at(-1)?.path;
  if (!running?.path || !path) return null;
  return told(event, 'eventWaits', { path: shortPath(path), running: shortPath(running.path) }, { isKey: true });
}

/** The late events since the actor has reconnected, or else its events of this instant. Of those, the page shows only the last claim. */
function eventsTogether({ past, step, actor }: Event, areLate: boolean): readonly Milestone[] {
  const found: Milestone[] = [];
  for (let i = past.milestones.length - 1; i >= 0; i--) {
    const each = at(past.milestones, i);
    if (each?.process !== actor) continue;
    if (areLate ? each.milestone === 'connected' : (found[0]?.at ?? step.at) - each.at >= 2) break;
    if (isNodeEvent(each) && (!areLate || each.facts.zxid === '-')) found.unshift(each);
  }
  return found;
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

/** Names a client that has already heard of a write. Otherwise the answer to the write would hide that. */
export function firedWatch(event: Event, zxid: unknown): Sentence | null {
  const heard = lastBefore(event, (each) => isNodeEvent(each) && each.facts.zxid === zxid);
  return heard ? say('because.fired', { other: nameIn(event.world, heard.process) }) : null;
}

/** What a client that has just reconnected will never hear of. */
export function missedWhileAway(event: Event): Sentence | null {
  const client = clientIn(event);
  const server = client?.server == null ? null : serverOf(processOf(event.world, client.server));
  if (client === null || server === null) return null;
  const absent = watchedPaths(client, 'exists').filter((path) => findNode(server.tree, path) === null);
  if (absent.length === 0 && client.watches.persistent === null && client.watches.recursive === null) return null;
  // Events do not advance the last zxid, so the client can have heard of later writes.
  const isHeard = (zxid: string): boolean =>
    client.waitingEvents.some((each) => shortZxid(each.zxid) === zxid) ||
    lastBefore(event, (each) => each.process === event.actor && isNodeEvent(each) && each.facts.zxid === zxid) !==
      undefined;
  const writes = [...slice(server.stable.history, 0, server.applied)].filter(({ zxid }) => zxid > client.lastZxid);
  const isCovered = ({ type, path }: Change): boolean =>
    isLasting(client, path) || (type !== 'setData' && watchedPaths(client, 'persistent').includes(parentPath(path)));
  const missed = writes.filter(({ body, zxid }) => changesIn(body).some(isCovered) && !isHeard(shortZxid(zxid)));
  if (missed.length > 0) return say('because.lastingMissed', { count: missed.length });
  const unseen = writes
    .flatMap(({ body }) => changesIn(body))
    .find(({ type, path }) => type === 'create' && absent.includes(path) && !isLasting(client, path));
  if (unseen === undefined) return null;
  return say('because.unseen', { path: shortPath(withoutChroot(client.options.chroot, unseen.path)) });
}

interface Change {
  readonly type: string;
  readonly path: string;
}

/** The parts of a transaction that can fire a watch. */
const changesIn = (body: TxnBody): readonly Change[] =>
  'parts' in body ? body.parts.flatMap(changesIn) : 'path' in body && body.type !== 'setACL' ? [body] : [];
