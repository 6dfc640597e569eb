import type { Dice } from '../../../../engine/kernel/dice';
import { duration, type ProcessId, processId } from '../../../../engine/kernel/ids';
import { vectorOf } from '../../../../engine/kernel/vector';
import type { Setup, Timing } from '../../../../engine/kernel/world';
import { emptyStable } from '../../model/data/database';
import type { Transaction } from '../../model/messages';
import { isQuorum } from '../../model/quorum-verifier';
import type { SafetyRule } from '../../model/rules';
import type { Stable, ZooKeeper, ZooKeeperConfig } from '../../model/state';
import { epoch, type Zxid, zxidOf } from '../../model/zxid';

/** Low limits, so that timeouts come soon, and servers take snapshots after a few writes. */
const config: Omit<ZooKeeperConfig, 'voters' | 'observers'> = {
  groups: null,
  weights: {},
  tickTime: 400,
  initLimit: 5,
  syncLimit: 3,
  snapCount: 4,
  commitLogCount: 500,
  commitLogFloor: 500,
  snapshotSizeFactor: 0.33,
  syncRule: '3.5',
  safeTruncation: false,
  initialCounter: 0,
};

export interface EnsembleOptions {
  readonly voters?: number;
  readonly observers?: number;
  readonly seed?: number;
  readonly config?: Partial<ZooKeeperConfig>;
  readonly timing?: Timing;
  /** Initial disks by sid. The default is an empty disk. */
  readonly disks?: Readonly<Record<number, Stable>>;
  readonly start?: 'all' | 'none';
  readonly rulesOff?: readonly SafetyRule[];
}

export const milliseconds = (low: number, high: number) => [duration(low * 1000), duration(high * 1000)] as const;

/** An ensemble of servers S1, S2 and so on, observers last. */
export function ensembleOf(options: EnsembleOptions): Setup<ZooKeeper> {
  const { voters = 3, observers = 0, seed = 1, disks = {}, start = 'all', rulesOff = [] } = options;
  const ids = Array.from({ length: voters + observers }, (_, i) => processId(i + 1));
  const kindOf = (id: ProcessId) => (id > voters ? 'observer' : 'participant');
  return {
    protocol: 'zookeeper',
    seed,
    processes: ids.map((id) => ({ id, name: `S${id}`, kind: kindOf(id), stable: disks[id] ?? emptyStable })),
    config: { ...config, voters: ids.slice(0, voters), observers: ids.slice(voters), ...options.config },
    timing: options.timing ?? { latency: milliseconds(1, 5), disk: milliseconds(2, 6) },
    start,
    rulesOff,
  };
}

/** The transaction for a zxid in an initial log. It is the same on every disk. */
export const transactionAt = (zxid: Zxid): Transaction => ({
  zxid,
  time: 0,
  body: { type: 'create', path: `/t${zxid.toString(16)}`, data: '', parentCversion: 1 },
  origin: null,
});

/** A disk with a log of these (epoch, counter) pairs, all in one file and none in a snapshot. */
export function diskOf(
  zxids: readonly (readonly [epoch: number, counter: number])[],
  epochs?: Partial<Stable>,
): Stable {
  const last = zxids[zxids.length - 1]?.[0] ?? 0;
  const history = vectorOf(zxids.map(([e, counter]) => transactionAt(zxidOf(e, counter))));
  const currentEpoch = epochs?.currentEpoch ?? epoch(last);
  return {
    ...emptyStable,
    acceptedEpoch: currentEpoch,
    currentEpoch,
    history,
    files: history.length > 0 ? [{ from: 0, to: history.length }] : [],
    ...epochs,
  };
}

/** An ensemble with random size, limits and speeds, and sometimes with old data on its disks. */
export function drawEnsemble(dice: Dice, seed: number): Setup<ZooKeeper> {
  const voters = dice.weighted([
    [6, 3],
    [3, 5],
    [1, 4],
  ]);
  const disk = dice.weighted([
    [5, milliseconds(2, 6)],
    [1, milliseconds(0.2, 1)],
    [1, milliseconds(10, 60)],
  ]);
  const latency = dice.weighted([
    [3, milliseconds(1, 5)],
    [2, milliseconds(1, 40)],
  ]);
  const keepsLittle = dice.isLucky(0.5);
  const setup = ensembleOf({
    voters,
    observers: dice.isLucky(0.4) ? 1 : 0,
    seed,
    start: 'none',
    timing: { latency, disk },
    config: {
      ...(keepsLittle ? { commitLogCount: dice.number(1, 3), commitLogFloor: 1 } : {}),
      snapshotSizeFactor: dice.pick([0.33, -1]),
      initLimit: dice.number(3, 5),
      syncLimit: dice.number(2, 4),
      ...(dice.isLucky(0.4) ? drawWeights(dice, voters) : {}),
      ...(dice.isLucky(0.05) ? { initialCounter: 2 ** 32 - 1 - dice.number(2, 5) } : {}),
    },
  });
  return dice.isLucky(0.6) ? withDisks(dice, setup) : setup;
}

/** Groups and weights with which one or two servers are a quorum, and a majority might not be one. */
function drawWeights(dice: Dice, voters: number): Pick<ZooKeeperConfig, 'groups' | 'weights'> {
  const ids = Array.from({ length: voters }, (_, i) => processId(i + 1));
  if (voters === 5) return { groups: [ids.slice(0, 1), ids.slice(1, 2), ids.slice(2)], weights: {} };
  return { groups: [ids], weights: { [dice.pick(ids)]: voters } };
}

/** A random quorum that prefers some voters. */
export function drawQuorum(
  dice: Dice,
  config: ZooKeeperConfig,
  preferred: readonly ProcessId[] = [],
): readonly ProcessId[] {
  const quorum: ProcessId[] = [];
  while (!isQuorum(config, quorum)) {
    const left = config.voters.filter((id) => !quorum.includes(id));
    const first = left.filter((id) => preferred.includes(id));
    quorum.push(dice.pick(first.length > 0 ? first : left));
  }
  return quorum;
}

/**
 * Random disks after a crash of all servers. A quorum has accepted the last epoch and has all committed transactions.
 * Some of its servers also have open proposals. The others stopped in an earlier epoch, and can have transactions that
 * no other server has.
 */
function withDisks(dice: Dice, setup: Setup<ZooKeeper>): Setup<ZooKeeper> {
  const lengths = Array.from({ length: dice.number(1, 3) }, () => dice.number(1, 4));
  const newest = lengths.length;
  const logUntil = (last: number, tail: number) =>
    lengths.slice(0, last).flatMap((length, i) => {
      const count = length + (i + 1 === last ? tail : 0);
      return Array.from({ length: count }, (_, j) => [i + 1, j + 1] as const);
    });
  const quorum = drawQuorum(dice, setup.config);
  const drawDisk = (id: ProcessId): Stable => {
    const last = quorum.includes(id) ? newest : dice.number(0, newest);
    const isCurrent = last === newest;
    const tail = quorum.includes(id) || !isCurrent ? dice.number(0, 2) : 0;
    const acceptedEpoch = epoch(last + (isCurrent && dice.isLucky(0.2) ? 1 : 0));
    return diskOf(logUntil(last, tail), { currentEpoch: epoch(last), acceptedEpoch });
  };
  const processes = setup.processes.map((each) =>
    each.kind === 'participant' ? { ...each, stable: drawDisk(each.id) } : each,
  );
  return { ...setup, processes };
}
