import type { ProcessId } from '../../../engine/kernel/ids';
import { mapGet, mapSet, type PersistentMap } from '../../../engine/kernel/persistent-map';
import type { Effect, Facts } from '../../../engine/kernel/protocol';
import type { Move } from '../../../engine/kernel/referee';
import { emptyVector, push, slice, type Vector } from '../../../engine/kernel/vector';
import type { Transaction } from './messages';
import type { ZooKeeper } from './state';

/** What the invariants remember of one server. It cannot tell them itself: a lost write might be on no disk at all. */
export interface Memory {
  /**
   * By zxid: what it has broadcast as a leader, or had on its first disk (proposalMsgsLog). If disks were lost, it can lead an epoch
   * twice, and use a zxid again.
   */
  readonly broadcast: PersistentMap<readonly Transaction[]>;
  /** The epochs that it has established (epochLeader), the newest first, and how much of `delivered` it has committed in each. */
  readonly reigns: readonly { readonly epoch: number; readonly committed: number }[];
  /** What it has committed first at each position. */
  readonly delivered: Vector<Transaction>;
}

/** What the invariants read of a running server. */
export interface Stand {
  /** It has established its epoch. In discovery, two servers can try the same epoch, but only one gets a quorum of promises. */
  readonly leads: boolean;
  /** The leader whose history it has accepted. */
  readonly follows: ProcessId | null;
  /** It leads or follows in the broadcast phase. */
  readonly serves: boolean;
  /** The epoch that it leads or learns, or 0. */
  readonly epoch: number;
  readonly history: Vector<Transaction>;
  readonly committed: number;
}

export interface Sight {
  readonly id: ProcessId;
  readonly memory: Memory;
  readonly stand: Stand | null;
}

export interface Deed {
  /** Null: the step has started the server. */
  readonly was: Stand | null;
  readonly impossible: Facts | null;
  /** It has taken a TRUNC or a SNAP. Only these remove transactions that the leader does not send again. */
  readonly isCut: boolean;
}

/** The zxid alone is not enough: two leaders of one epoch can give the same zxid to different writes. */
export const isSame = (a: Transaction | undefined, b: Transaction | undefined): boolean =>
  a === b ||
  (a !== undefined && b !== undefined && a.zxid === b.zxid && JSON.stringify(a.body) === JSON.stringify(b.body));

export function standOf({ value, context: { role, stable, committed } }: ZooKeeper['state']): Stand {
  const phase = 'leading' in value ? value.leading : 'following' in value ? value.following : null;
  const serves = phase === 'broadcast';
  const leads = role?.type === 'leader' && (serves || phase === 'synchronization');
  const follows = role?.type === 'learner' && role.accepted ? role.leader : null;
  const epoch = leads || role?.type === 'learner' ? role.epoch : 0;
  return { leads, follows, serves, epoch, history: stable.history, committed };
}

const withBroadcast = (known: Memory['broadcast'], txns: Iterable<Transaction>): Memory['broadcast'] =>
  [...txns].reduce((map, txn) => mapSet(map, String(txn.zxid), [...(mapGet(map, String(txn.zxid)) ?? []), txn]), known);

export const first = ({ history }: ZooKeeper['stable']): Memory => ({
  broadcast: withBroadcast(null, slice(history)),
  reigns: [],
  delivered: emptyVector(),
});

const isImpossible = (effect: Effect<ZooKeeper>): effect is Extract<typeof effect, { readonly type: 'because' }> =>
  effect.type === 'because' && (effect.rule === 'impossible' || effect.rule === 'ack-out-of-turn');

export function remember(
  memory: Memory,
  { before, after, event, effects }: Move<ZooKeeper>,
): readonly [Memory, Deed | null] {
  // A crash breaks no invariant by itself. If it lost a committed write, the next leader shows it.
  if (after.state === null) return [memory, null];
  const [was, now] = [before.state && standOf(before.state), standOf(after.state)];
  const { leads, follows, serves, epoch, history, committed } = now;
  const impossible = effects.find(isImpossible)?.facts ?? null;
  const type = event?.kind === 'message' ? event.message.type : null;
  const isCut = type === 'TRUNC' || type === 'SNAP';
  const isStill = was?.history === history && was.committed === committed && was.follows === follows;
  if (isStill && was.leads === leads && was.serves === serves && impossible === null && !isCut) return [memory, null];
  let { broadcast, reigns, delivered } = memory;
  // A leader broadcasts everything that it appends to its log.
  if (leads && was?.leads) broadcast = withBroadcast(broadcast, slice(history, was.history.length));
  for (const txn of slice(history, delivered.length, committed)) delivered = push(delivered, txn);
  if (leads) reigns = [{ epoch, committed: serves ? committed : 0 }, ...reigns.slice(was?.leads ? 1 : 0)];
  return [
    { broadcast, reigns, delivered },
    { was, impossible, isCut },
  ];
}
