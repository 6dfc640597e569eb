import type { Impossibility, LogCell } from '../../../../engine/contract/answers';
import type { ProcessSetup, Setup } from '../../../../engine/kernel/world';
import { entriesAfter, lastIndex, termAt } from '../../model/log';
import type { Raft } from '../../model/state';
import { say } from './say';

/** The entries of one term in one log. */
interface Stretch {
  readonly server: ProcessSetup<Raft>;
  readonly term: number;
  readonly termBefore: number;
  readonly from: number;
  readonly to: number;
}

/** A term has one leader, which only appends. So it begins at the same index in every log, after the same older term. */
export function impossible({ processes }: Setup<Raft>): readonly Impossibility[] {
  const stretches = processes.flatMap(stretchesOf);
  const falling = stretches.filter(({ term, termBefore }) => term < termBefore);
  if (falling.length > 0) return falling.map(termFalls);
  const firsts = new Map(stretches.toReversed().map((each) => [each.term, each]));
  const conflicts = new Map<number, Impossibility>();
  for (const stretch of stretches) {
    const first = firsts.get(stretch.term) ?? stretch;
    const differs = first.from !== stretch.from || first.termBefore !== stretch.termBefore;
    if (differs && !conflicts.has(stretch.term)) conflicts.set(stretch.term, conflictOf(first, stretch));
  }
  return [...conflicts.values()];
}

/** Leaves out a term that begins inside the snapshot. */
function stretchesOf(server: ProcessSetup<Raft>): readonly Stretch[] {
  const { log } = server.stable;
  return entriesAfter(log, log.base.index)
    .map(({ term }, i) => ({
      server,
      term,
      termBefore: termAt(log, log.base.index + i) ?? 0,
      from: log.base.index + i + 1,
    }))
    .filter(({ term, termBefore }) => term !== termBefore)
    .map((each, i, all) => ({ ...each, to: (all[i + 1]?.from ?? lastIndex(log) + 1) - 1 }));
}

function termFalls(stretch: Stretch): Impossibility {
  const { server, term, termBefore, from } = stretch;
  return {
    reason: say('termFalls', { name: server.name, term, termBefore, index: from }),
    cells: [cellOf(stretch, from - 1), cellOf(stretch, from)],
  };
}

function conflictOf(a: Stretch, b: Stretch): Impossibility {
  const both = { name: a.server.name, other: b.server.name, term: a.term };
  const index = Math.max(a.from, b.from);
  if (index > Math.min(a.to, b.to))
    return {
      reason: say('twoBeginnings', { ...both, index: a.from, otherIndex: b.from }),
      cells: [cellOf(a, a.from), cellOf(b, b.from)],
    };
  return {
    reason: say('differentPasts', { ...both, index, before: index - 1 }),
    cells: [a, b].flatMap((each) => [cellOf(each, index - 1), cellOf(each, index)]),
  };
}

const cellOf = ({ server }: Stretch, index: number): LogCell => ({ process: server.id, slot: index - 1 });
