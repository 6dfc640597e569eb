import type { Impossibility, LogCell } from '../../../../engine/contract/answers';
import { toArray } from '../../../../engine/kernel/vector';
import type { ProcessSetup, Setup } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import { counterOf, epochOf, nextZxid, shortZxid, type Zxid } from '../../model/zxid';
import { isLeftOutBefore } from '../left-out-zxids';
import { say } from './say';

/** Two neighbours in a log. */
interface Pair {
  readonly server: ProcessSetup<ZooKeeper>;
  readonly slot: number;
  readonly zxid: Zxid;
  readonly before: Zxid;
}

/** A leader numbers its writes without gaps, and a server gets them only after the history of that leader. */
export function impossible({ processes, config }: Setup<ZooKeeper>): readonly Impossibility[] {
  // The truncation of 3.4 really leaves different histories. So does one below a snapshot (ZOOKEEPER-1549).
  if (config.syncRule === '3.4') return [];
  const newestSnapshot = Math.max(...processes.map(({ stable }) => stable.snapshot.zxid));
  const jumps = processes.flatMap(jumpsIn).filter(({ before }) => before > newestSnapshot);
  const firsts = new Map(jumps.toReversed().map((each) => [each.zxid, each]));
  const found = new Map<Zxid, Impossibility>();
  for (const jump of jumps) {
    const { zxid, before } = jump;
    const first = firsts.get(zxid) ?? jump;
    const beginsEpoch = epochOf(zxid) > epochOf(before) && [1, config.initialCounter + 1].includes(counterOf(zxid));
    if (found.has(zxid)) continue;
    if (!beginsEpoch) found.set(zxid, { reason: say('gap', factsOf(jump)), cells: cellsOf(jump) });
    else if (first.before !== before) found.set(zxid, differentPasts(first, jump));
  }
  return [...found.values()];
}

/** Where a log does not go on with the next zxid. It may begin anywhere, because a scenario can leave out the older writes. */
const jumpsIn = (server: ProcessSetup<ZooKeeper>): readonly Pair[] =>
  toArray(server.stable.history)
    .map(({ zxid }) => zxid)
    .flatMap((zxid, slot, all) => {
      const before = all[slot - 1];
      return before === undefined || nextZxid(before) === zxid || isLeftOutBefore(all, slot)
        ? []
        : { server, slot, zxid, before };
    });

const differentPasts = (a: Pair, b: Pair): Impossibility => ({
  reason: say('differentPasts', { ...factsOf(a), other: b.server.name, otherBefore: shortZxid(b.before) }),
  cells: [a, b].flatMap(cellsOf),
});

const factsOf = ({ server, zxid, before }: Pair): Readonly<Record<string, string>> => ({
  name: server.name,
  zxid: shortZxid(zxid),
  before: shortZxid(before),
});

const cellsOf = ({ server, slot }: Pair): readonly LogCell[] =>
  [slot - 1, slot].map((each) => ({ process: server.id, slot: each }));
