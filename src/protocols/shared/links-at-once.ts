import type { Past } from '../../engine/contract/story';
import type { Act, Intervention } from '../../engine/kernel/act';
import type { ProcessId } from '../../engine/kernel/ids';
import { inFlight } from '../../engine/kernel/intervene';
import type { Facts, ProtocolTypes } from '../../engine/kernel/protocol';
import { worldAt } from '../../engine/kernel/run';
import { at, last } from '../../engine/kernel/vector';
import { nameIn, positionOf } from '../../engine/kernel/world';

/** What the last act did to one or more links, or to messages on them. */
export interface LinksAtOnce {
  readonly type: Act<ProtocolTypes>['type'];
  readonly from: readonly ProcessId[];
  readonly to: readonly ProcessId[];
  /** The type of the messages, or the directions of a cut. */
  readonly what: string | null;
  /** A connection cannot lose one message and go on. */
  readonly breaks?: boolean;
}

/** More names do not fit into the sentence about a cut. */
const mostCut = 5;

/**
 * Several acts at once can do the same to several links. One sentence can name them all if they are all the links between two
 * groups. Otherwise this returns only the last one, and null if the last act is not about a link.
 */
export function linksAtOnce<P extends ProtocolTypes>(past: Past<P>): LinksAtOnce | null {
  const found: LinksAtOnce[] = [];
  let now = last(past.interventions)?.at ?? 0;
  for (let i = past.interventions.length - 1; i >= 0; i--) {
    const done = at(past.interventions, i);
    const link = done === undefined || now - done.at > 1 ? null : linkOf(past, done);
    if (done === undefined || link === null || (found[0] && !isSame(link, found[0]))) break;
    found.unshift(link);
    now = done.at;
  }
  const only = found.at(-1);
  if (only === undefined) return null;
  const [from, to] = [idsIn(found.flatMap((each) => each.from)), idsIn(found.flatMap((each) => each.to))];
  const fits = only.type !== 'cut' || from.length + to.length <= mostCut;
  return fits && from.length * to.length === found.length ? { ...only, from, to } : only;
}

const idsIn = (ids: readonly ProcessId[]): readonly ProcessId[] => [...new Set(ids)].sort((a, b) => a - b);

/** The names of both ends. A single process has a name instead of a list. */
export function namesOf<P extends ProtocolTypes>(past: Past<P>, links: LinksAtOnce | null): Facts {
  if (links === null) return {};
  const named = (ids: readonly ProcessId[]): Facts[string] => {
    const names = ids.map((id) => nameIn(past, id));
    return names.length === 1 ? (names[0] ?? null) : names;
  };
  return { from: named(links.from), to: named(links.to), count: links.from.length * links.to.length };
}

const isSame = (a: LinksAtOnce, b: LinksAtOnce): boolean => a.type === b.type && a.what === b.what;

/** Whether messages still pass in this direction. */
const isOpen = <P extends ProtocolTypes>({ head: { world } }: Past<P>, from: ProcessId, to: ProcessId): boolean =>
  world.links[positionOf(world, from)]?.[positionOf(world, to)]?.cut === false;

function linkOf<P extends ProtocolTypes>(
  past: Past<P>,
  { act, step }: Intervention<P> & { readonly step: number },
): LinksAtOnce | null {
  const { type } = act;
  if (type === 'latency') return { type, from: [act.from], to: [act.to], what: String(act.range) };
  // An earlier act can have cut the other direction.
  if (type === 'cut')
    return { type, from: [act.from], to: [act.to], what: isOpen(past, act.to, act.from) ? 'oneWay' : 'bothWays' };
  if (!('message' in act)) return null;
  // After the act, the message may be gone.
  const packet = inFlight(worldAt(past, step - 1)).find(({ id }) => id === act.message);
  if (packet === undefined) return null;
  const { from, to, parcel } = packet;
  const breaks = type === 'drop' && parcel.connection !== null;
  return { type, from: [from], to: [to], what: parcel.type === 'message' ? parcel.message.type : null, breaks };
}
