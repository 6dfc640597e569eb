import { unordered } from '../../../../engine/kernel/agenda';
import { cacheByInputs } from '../../../../engine/kernel/cache-by-inputs';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { at, last, lowerBound, slice, type Vector } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
import type { Transaction } from '../../model/messages';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper, ZooKeeperConfig } from '../../model/state';
import { epochOf, noZxid, type Zxid, zxidOf } from '../../model/zxid';
import { contextOf, type Server } from '../ensemble';
import { allowsTwoQuorums, configIn } from '../voter-lists';

type Log = Vector<Transaction>;
type Stored = Pick<Server, 'id'> & { readonly disk: Pick<Server['disk'], 'stable'> };

/** A log that starts with all committed transactions, and their number. */
export interface Committed {
  readonly log: Log;
  readonly length: number;
}

/**
 * What was committed, if no leader serves that could say so. The servers that knew it may all have died. Then a write is
 * committed if every server that could win an election has it on disk, and if a leader has counted these disks.
 */
export function committedBefore(world: World<ZooKeeper>): Committed {
  const { log, length } = sharedByWinnersIn(world);
  let known = { log, length: 0 };
  for (const server of world.processes) {
    const context = contextOf(server);
    if (context !== null && context.committed > known.length)
      known = { log: context.stable.history, length: context.committed };
  }
  // The search for a proof reads every message in flight. It matters only if the disks have more than any server knows.
  if (sharedLength(known.log, log, known.length) >= length) return known;
  const counted = lastCounted(world);
  const proven = Math.min(
    length,
    lowerBound(log, ({ zxid }) => zxid > counted),
  );
  return proven >= known.length ? { log, length: proven } : known;
}

/** The last zxid up to which a leader must have counted the disks: the run began so, or there is another proof. */
function lastCounted({ setup, processes, requests, agenda }: World<ZooKeeper>): Zxid {
  const first = sharedByWinners(
    setup.processes.map((disk) => ({ id: disk.id, disk })),
    setup.config,
  );
  const proofs = [at(first.log, first.length - 1)?.zxid ?? noZxid];
  for (const { outcome } of slice(requests)) if (outcome?.type === 'answered') proofs.push(outcome.result.zxid);
  for (const item of unordered(agenda)) {
    if (item.type !== 'arrive' || item.parcel.type !== 'message') continue;
    const { type, zxid } = item.parcel.message;
    if (type !== 'COMMIT' && type !== 'INFORM') continue;
    // A new leader also sends COMMIT for older writes, before a quorum has them. Its current epoch can still be theirs.
    const isOwn = epochOf(zxid) === processes.find(({ id }) => id === item.from)?.disk.stable.acceptedEpoch;
    if (isOwn) proofs.push(zxid);
  }
  // A leader can have died before it served.
  const lives = processes.flatMap((server) => [server, server.earlier ?? server]);
  for (const currentEpoch of new Set(processes.map(({ disk }) => disk.stable.currentEpoch))) {
    const since = processes.filter((server) => server.disk.stable.currentEpoch >= currentEpoch).map(({ id }) => id);
    // Once a leader knows that a quorum has its epoch on disk, it serves, and that commits all older writes.
    const isServed = lives.every((server) => {
      const role = contextOf(server)?.role;
      return role?.type !== 'leader' || role.serves || role.epoch !== currentEpoch;
    });
    if (isServed && isQuorum(setup.config, since)) proofs.push(zxidOf(currentEpoch, 0));
  }
  return Math.max(...proofs) as Zxid;
}

/**
 * The writes that no leader has committed, but that every server that could win an election has on disk. So the next leader
 * has them too. Empty if the user has turned off the rule that the newest log wins.
 */
export function survivors(world: World<ZooKeeper>, committed: Committed): readonly Transaction[] {
  if (world.setup.rulesOff.includes('most-recent-leads') || allowsTwoQuorums(world)) return [];
  const { log, length } = sharedByWinnersIn(world);
  return [...slice(log, committed.length, Math.max(committed.length, length))];
}

const cachedByDisks = cacheByInputs<ZooKeeperConfig, Committed>();

/** Most steps of an election change no disk, and need no new sorting of the logs. */
const sharedByWinnersIn = (world: World<ZooKeeper>): Committed =>
  cachedByDisks(
    configIn(world),
    world.processes.map(({ disk }) => disk.stable),
    () => sharedByWinners(world.processes, configIn(world)),
  );

function sharedByWinners(processes: readonly Stored[], config: ZooKeeperConfig): Committed {
  const voters = processes.filter(({ id }) => config.voters.includes(id)).sort(compareLogs);
  // A server wins if a quorum has no better log.
  const beaten: ProcessId[] = [];
  const first = voters.find(({ id }) => {
    beaten.push(id);
    return isQuorum(config, beaten);
  });
  const winners = first === undefined ? [] : voters.filter((server) => compareLogs(server, first) >= 0);
  const log = logOnDisk(winners[0] ?? processes[0]);
  return { log, length: Math.min(...winners.map((winner) => sharedLength(log, logOnDisk(winner)))) };
}

const logOnDisk = (server: Stored | undefined): Log => (server as Stored).disk.stable.history;

export function compareLogs({ disk: { stable: a } }: Stored, { disk: { stable: b } }: Stored): number {
  return a.currentEpoch - b.currentEpoch || (last(a.history)?.zxid ?? noZxid) - (last(b.history)?.zxid ?? noZxid);
}

/** How many transactions two logs share. If they have the same one at a position, they also share all before it. */
export function sharedLength(a: Log, b: Log, upTo = Number.POSITIVE_INFINITY): number {
  let length = Math.min(a.length, b.length, upTo);
  while (length > 0 && at(a, length - 1)?.zxid !== at(b, length - 1)?.zxid) length--;
  return length;
}
