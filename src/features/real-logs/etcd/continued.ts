import type { Cluster, Position } from '../model/account';
import { rankAmong, scenarioOf } from '../model/renumber';

export function continued(members: Cluster): string {
  const [voters, learners] = [
    members.filter(({ isObserver }) => !isObserver),
    members.filter(({ isObserver }) => isObserver),
  ];
  // The simulator numbers its learners last.
  const cluster = [...voters, ...learners];
  const ends = cluster.flatMap(({ disk }) => (disk === null ? [] : [disk.position]));
  const [terms = [], indexes = []] = [0, 1].map((half) => ends.map((end) => end[half] ?? 0));
  const small = ([term, index]: Position): Position => [rankAmong(terms, term), rankAmong(indexes, index)];
  const lines = cluster.flatMap(({ disk }, i) =>
    disk === null ? [] : `  S${i + 1}: {log: [${termsOf(small(disk.position), ends.map(small)).join(', ')}]}`,
  );
  const setup = [
    'protocol: raft',
    `servers: ${voters.length}`,
    ...(learners.length > 0 ? [`learners: ${learners.length}`] : []),
    ...(lines.length > 0 ? ['disks:', ...lines] : []),
  ];
  return scenarioOf(
    cluster,
    cluster.map((_, i) => `S${i + 1}`),
    setup,
  );
}

/** The terms of a log that ends at `own`. It shares as many entries with the other logs as their ends allow. */
function termsOf([ownTerm, length]: Position, ends: readonly Position[]): readonly number[] {
  const possible = ends.filter(([term]) => term <= ownTerm);
  return Array.from({ length: ownTerm === 0 ? 0 : length }, (_, i) => {
    const oldest = Math.min(...possible.flatMap(([term, index]) => (index > i ? term : [])));
    return Math.max(1, oldest, ...possible.flatMap(([term, index]) => (index <= i + 1 ? term : [])));
  });
}
