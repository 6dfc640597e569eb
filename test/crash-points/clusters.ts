import type { Aftermath, CrashOutcome } from '../../src/engine/contract/crash-point';
import { loadCrashTable } from '../../src/engine/runs/crash-points/list';
import { finish } from '../../src/engine/runs/work';
import { type CrashSheet, fillSheet } from '../../src/state/player/acts/crash-sheet';
import type { PlayerState, PlayerStore } from '../../src/state/player/contract';
import { clusterOf } from '../play/cluster';

const commit = (phases: string, config: string) => (size: number) =>
  `protocol: ${phases}-phase-commit; participants: ${size}; config: {${config}}`;

/** The front matter of each protocol and variant that has crash points. */
export const setups = {
  zookeeper: (size) => `servers: ${size}`,
  service: (size) => `servers: ${size}; clients: 1`,
  raft: (size) => `protocol: raft; servers: ${size}`,
  multi: (size) => `protocol: multi-paxos; servers: ${size}`,
  paxos: (size) => `protocol: paxos; proposers: 2; acceptors: ${size}`,
  paxosCommit: (size) => `protocol: paxos-commit; acceptors: ${size}`,
  twoPhase: commit('two', 'cooperation: off'),
  cooperative: commit('two', 'cooperation: on'),
  presumedAbort: commit('two', 'variant: presumed-abort'),
  presumedCommit: commit('two', 'variant: presumed-commit'),
  book: commit('three', 'variant: book'),
  skeen: commit('three', 'variant: skeen'),
  saga: () => 'protocol: saga',
  tcc: () => 'protocol: tcc',
  outbox: () => 'protocol: outbox',
} satisfies Record<string, (size: number) => string>;

export type Kind = keyof typeof setups;
export const kinds = Object.keys(setups) as readonly Kind[];

export const idleCluster = (kind: Kind, { size = 3, seed = 1, commands = '' } = {}): PlayerStore =>
  clusterOf(`${setups[kind](size)}; seed: ${seed}`, `run 1ms; run settled; ${commands}`);

const fateOf = ({ fate }: Aftermath): string =>
  fate?.type === 'blocked' ? `${fate.count} blocked` : (fate?.type ?? 'undecided');

/** What the client hears, the fate during the fault, and the fate afterwards. */
export const summaryOf = ({ during, after }: CrashOutcome): string =>
  `${during.heard}, ${fateOf(during)}, ${fateOf(after)}`;

/** The sheet with all outcomes, computed at once. Null if the protocol has no crash points. */
export async function crashSheetOf(state: PlayerState, role = 'leader'): Promise<CrashSheet | null> {
  const table = await loadCrashTable(state.entry);
  return table && finish(fillSheet(state, table, role));
}
