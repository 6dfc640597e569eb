import { findPath, type PathResult } from '../../../shared/find-path';
import { majority } from '../../../shared/quorum';
import { isUpToDate } from '../../model/log';
import { type LogNode, type LogTree, prefixesOf, type ShownTerm, startsWith } from './log-tree';

/** A moment of a run in which the terms follow each other. A server is a position in `logs`. */
export interface TermState {
  readonly logs: readonly LogNode[];
  readonly term: number;
  /** How many of the terms that the logs show have begun. */
  readonly begun: number;
  /** Its log includes all that it appends in this term. Null between two terms. */
  readonly leader: { readonly server: number; readonly log: LogNode } | null;
}

/** The number of states times the number of servers. The page searches while the user types, so it must stay small. */
const budgets = { direct: 100_000, complete: 300_000 } as const;

/**
 * Looks for a run that leaves the logs of the tree, in any order of the servers. The term of a server never falls, and it takes
 * entries only from the leader of that term. So every run can be sorted by term, and no order of messages needs to be tried.
 */
export function searchTerms(tree: LogTree): PathResult<TermState> {
  const direct = search(tree, 'direct', directMoves(tree));
  return direct.type === 'found' ? direct : search(tree, 'complete', allMoves(tree));
}

/** The servers whose logs allow a vote for this one (section 5.4.1 of the Raft paper). */
export const votersAmong = (logs: readonly LogNode[], candidate: LogNode): readonly number[] =>
  logs.map((_, server) => server).filter((server) => isUpToDate(candidate, logs[server] ?? candidate));

interface Moves {
  /** A server wins the next term that the logs show. */
  beginShown(state: TermState, shown: ShownTerm): Pick<TermState, 'logs' | 'leader'> | null;
  /** The log of a leader after it has appended, in a term that no log shows. */
  appendUnshown(state: TermState, log: LogNode): LogNode;
  /** The logs after one server has got a prefix of the leader's log. */
  deliveries(logs: readonly LogNode[], leaderLog: LogNode): readonly (readonly LogNode[])[];
}

function search(tree: LogTree, kind: keyof typeof budgets, moves: Moves): PathResult<TermState> {
  const inOrder = (logs: readonly LogNode[]): string => String.fromCodePoint(...logs.map(({ id }) => id));
  const sorted = (logs: readonly LogNode[]): string => inOrder(logs.toSorted((a, b) => a.id - b.id));
  const keyOfLogs = kind === 'direct' ? inOrder : sorted;
  const goal = keyOfLogs(tree.logs);
  return findPath<TermState>({
    start: { logs: tree.logs.map(() => tree.empty), term: 0, begun: 0, leader: null },
    order: kind === 'direct' ? 'depth-first' : 'breadth-first',
    budget: budgets[kind] / tree.logs.length,
    successors: (state) =>
      state.leader === null ? elections(tree, state, moves) : withinTerm(tree, state, state.leader.log, moves),
    isGoal: ({ logs, leader }) => leader === null && keyOfLogs(logs) === goal,
    keyOf: ({ logs, begun, leader }) => `${begun} ${leader?.log.id} ${keyOfLogs(logs)}`,
    // After the last term that the logs show, the terms never run out.
    roundOf: ({ term, begun }) => (begun === tree.terms.length ? 0 : term),
  });
}

/** The next leader is that of the next term that the logs show, or of an unused term before it. */
function elections({ terms }: LogTree, state: TermState, moves: Moves): readonly TermState[] {
  const { logs, term, begun } = state;
  const canWin = (log: LogNode): boolean => votersAmong(logs, log).length >= majority(logs.length);
  const shown = terms[begun];
  const won = shown && canWin(shown.base) ? moves.beginShown(state, shown) : null;
  const next = shown && won ? [{ logs: won.logs, term: shown.term, begun: begun + 1, leader: won.leader }] : [];
  if (shown?.term === term + 1) return next;
  const unshown = [...new Set(logs)].filter(canWin).map((log) => ({
    logs,
    term: term + 1,
    begun,
    leader: { server: logs.indexOf(log), log: moves.appendUnshown(state, log) },
  }));
  return [...next, ...unshown];
}

/** One more server gets entries, or the term ends. It can end once its entries are on some disk. */
function withinTerm({ terms }: LogTree, state: TermState, leaderLog: LogNode, moves: Moves): readonly TermState[] {
  const tip = terms[state.begun - 1]?.tip;
  const delivered = moves.deliveries(state.logs, leaderLog).map((logs) => ({ ...state, logs }));
  const canEnd = tip === undefined || state.logs.some((log) => startsWith(log, tip));
  return canEnd ? [...delivered, { ...state, leader: null }] : delivered;
}

/**
 * Runs in which nothing is erased, and a server gets entries only once: those that it needs to lead, or else its whole log.
 * They are few, and explain nearly all logs that can occur.
 */
function directMoves({ logs: goal, terms, empty }: LogTree): Moves {
  const leaders = new Map<ShownTerm, number>();
  for (const shown of terms.toReversed()) {
    const sequel = terms.find(({ base }) => base === shown.tip);
    leaders.set(shown, (sequel && leaders.get(sequel)) ?? goal.indexOf(shown.tip));
  }
  const needs = goal.map((log, server) => terms.find((each) => leaders.get(each) === server)?.base ?? log);
  return {
    beginShown({ logs }, shown) {
      const server = leaders.get(shown) ?? -1;
      return logs[server] === shown.base
        ? { logs: logs.with(server, shown.tip), leader: { server, log: shown.tip } }
        : null;
    },
    appendUnshown: (_, log) => log,
    deliveries: (logs, leaderLog) =>
      needs.flatMap((need, server) =>
        logs[server] === empty && need !== empty && startsWith(leaderLog, need) ? [logs.with(server, need)] : [],
      ),
  };
}

/**
 * All runs. The leader's own disk gets a prefix like any other, since it may write while it sends (section 10.2.1 of the dissertation).
 *
 * An entry that is erased later matters if it lets a log overtake a conflicting one and win again. That takes an unused term after
 * the logs have forked. From there to the last term, each leader appends such an entry. More than one would compare in the same way.
 */
function allMoves({ terms, empty, withErased }: LogTree): Moves {
  const fork = terms.findIndex(({ base }, i) => base !== (terms[i - 1]?.tip ?? empty));
  const beforeGap = terms.find(({ term }, i) => fork !== -1 && i >= fork && (terms[i + 1]?.term ?? 0) > term + 1);
  const lastTerm = terms.at(-1)?.term ?? 0;
  const extended = (log: LogNode, term: number): LogNode =>
    beforeGap !== undefined && term >= beforeGap.term && term <= lastTerm ? withErased(log, term) : log;
  return {
    beginShown: ({ logs }, { base, tip, term }) =>
      logs.includes(base) ? { logs, leader: { server: logs.indexOf(base), log: extended(tip, term) } } : null,
    appendUnshown: ({ term }, log) => extended(log, term + 1),
    deliveries: (logs, leaderLog) =>
      [...new Set(logs)].flatMap((log) => {
        const server = logs.indexOf(log);
        // An entry never returns once its last copy is gone.
        const lasting = log.isErased ? (log.ancestors.findLast(({ isErased }) => !isErased) ?? empty) : log;
        const hasCopy = logs.some((other, i) => i !== server && startsWith(other, lasting));
        return prefixesOf(leaderLog)
          .filter((prefix) => !startsWith(log, prefix) && (hasCopy || startsWith(prefix, lasting)))
          .map((prefix) => logs.with(server, prefix));
      }),
  };
}
