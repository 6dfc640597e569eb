import type { Impossibility, LogCell, Origin, OriginStep } from '../../../../engine/contract/answers';
import { toArray } from '../../../../engine/kernel/vector';
import type { ProcessSetup, Setup, World } from '../../../../engine/kernel/world';
import { majority } from '../../../shared/quorum';
import { entriesAfter, isUpToDate, lastIndex } from '../../model/log';
import { isVoter } from '../../model/members';
import type { Raft } from '../../model/state';
import { type LogNode, type LogTree, logTreeOf, startsWith, termsIn } from './log-tree';
import { say } from './say';
import { searchTerms, type TermState, votersAmong } from './search-terms';

type Servers = readonly ProcessSetup<Raft>[];

/** The tree of the logs grows with the square of this number. */
const mostTerms = 200;

/** Whether some run of the paper's Raft leaves these logs. Null with learners, snapshots or changes of members. */
export function origin(setup: Setup<Raft>, world: World<Raft> | null): Origin | null {
  if (!isPlainCluster(setup, world)) return null;
  const servers = setup.processes.filter(({ id }) => isVoter(setup.config.members, id));
  const logs = servers.map(({ stable }) => entriesAfter(stable.log, 0).map(({ term }) => term));
  if (new Set(logs.flat()).size > mostTerms) return { verdict: 'not decided' };
  const tree = logTreeOf(logs);
  const impossibility = unwinnableTerm(tree, servers);
  if (impossibility !== null) return { verdict: 'no', impossibility };
  const result = searchTerms(tree);
  if (result.type === 'over-budget') return { verdict: 'not decided' };
  if (result.type === 'exhausted') return { verdict: 'no', impossibility: deadEnd(tree, servers, result.visited) };
  const steps = stepsOf(result.path, namesAlong(result.path, tree, servers));
  return { verdict: 'yes', steps, summary: say('canOccur', { count: steps.length }) };
}

function isPlainCluster({ config: { members }, processes }: Setup<Raft>, world: World<Raft> | null): boolean {
  // A change can decide an election, and then vanish from all logs.
  if (world !== null && toArray(world.requests).some(({ request }) => request.type === 'change')) return false;
  if (world?.processes.some(({ disk }) => disk.voters !== null)) return false;
  return (
    members.learners.length === 0 &&
    processes.every(
      ({ id, stable: { log } }) =>
        log.base.index === 0 && log.memberships.length === 1 && (isVoter(members, id) || lastIndex(log) === 0),
    )
  );
}

/**
 * Entries that still exist were on some disk in every later term, and conflicting ones were on different disks. If too many of those
 * were newer than the log of a leader, it had no majority. This needs no search, so it holds for clusters of any size.
 */
function unwinnableTerm(tree: LogTree, servers: Servers): Impossibility | null {
  let branches: readonly LogNode[] = [];
  for (const { term, base, tip } of tree.terms) {
    const newer = branches.filter((branch) => !isUpToDate(base, branch));
    if (servers.length - newer.length < majority(servers.length))
      return {
        reason: say('unwinnable', {
          term,
          index: base.index,
          termBefore: base.term,
          count: newer.length,
          all: servers.length,
        }),
        cells: [
          ...newer.flatMap((branch) => cellsAt(tree, servers, branch, branch.index)),
          ...cellsAt(tree, servers, tip, base.index + 1),
        ],
      };
    branches = [...branches.filter((branch) => branch !== base), tip];
  }
  return null;
}

/** Names the first term that no run reaches. If runs reach all terms, they cannot make all the copies. */
function deadEnd(tree: LogTree, servers: Servers, visited: readonly TermState[]): Impossibility {
  const shown = tree.terms[visited.reduce((most, { begun }) => Math.max(most, begun), 0)];
  if (shown !== undefined)
    return {
      reason: say('noCandidate', { term: shown.term }),
      cells: cellsAt(tree, servers, shown.tip, shown.base.index + 1),
    };
  const ends = servers.map(({ id, stable }) => ({ process: id, slot: lastIndex(stable.log) - 1 }));
  return { reason: say('tooManyCopies'), cells: ends.filter(({ slot }) => slot >= 0) };
}

/** The cell at an index, in the first log that has this prefix. */
function cellsAt({ logs }: LogTree, servers: Servers, prefix: LogNode, index: number): readonly LogCell[] {
  const server = servers[logs.findIndex((log) => startsWith(log, prefix))];
  return server === undefined ? [] : [{ process: server.id, slot: index - 1 }];
}

/** All servers begin alike, so each one of the search gets the name of a server with its final log. */
function namesAlong(path: readonly TermState[], { logs }: LogTree, servers: Servers): readonly string[] {
  const unnamed: (LogNode | null)[] = [...logs];
  return (path.at(-1)?.logs ?? []).map((log) => {
    const position = unnamed.indexOf(log);
    unnamed[position] = null;
    return servers[position]?.name ?? '';
  });
}

/** One step for each term with a leader. */
function stepsOf(path: readonly TermState[], names: readonly string[]): readonly OriginStep[] {
  const nameOf = (server: number): string => names[server] ?? '';
  return path.flatMap(({ leader, term }, i) => {
    const before = path[i - 1];
    const candidate = leader && before?.logs[leader.server];
    if (!leader || !candidate || before?.leader !== null) return [];
    const after = path.findLast((each) => each.term === term) ?? before;
    const changed = after.logs.flatMap((log, server) =>
      log === before.logs[server] ? [] : { name: nameOf(server), log },
    );
    const election = { term, leader: nameOf(leader.server), voters: votersAmong(before.logs, candidate).map(nameOf) };
    const logs = [...new Set(changed.map(({ log }) => log))].map((log) => {
      const holders = changed.filter((each) => each.log === log).map(({ name }) => name);
      return `${holders.join(' ')} [${textOf(termsIn(log))}]`;
    });
    return {
      says: say('term', { ...election, logs }),
      facts: { ...election, logs: Object.fromEntries(changed.map(({ name, log }) => [name, termsIn(log)])) },
    };
  });
}

const mostRepeats = 5;

/** Such as `1 1 2×40`. */
const textOf = (terms: readonly number[]): string =>
  [...new Set(terms)]
    .flatMap((term) => {
      const count = terms.lastIndexOf(term) - terms.indexOf(term) + 1;
      return count > mostRepeats ? `${term}×${count}` : Array<string>(count).fill(String(term));
    })
    .join(' ');
