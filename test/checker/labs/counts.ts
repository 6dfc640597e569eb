import { check } from '../../../src/engine/checker/check';
import { questionFor } from '../../../src/engine/checker/question';
import { finished, type Progress, search } from '../../../src/engine/checker/search';
import { ongaroLab } from './ongaro-lab';
import { paxosLab } from './paxos-lab';
import { raftLab } from './raft-lab';
import { twoPhaseModel, twoPhaseSetup } from './two-phase';

export const noLimits = { states: Number.POSITIVE_INFINITY, bytes: Number.POSITIVE_INFINITY, walks: 0 };

/** A run of TLC (cc6b616) with two workers on two cores. Its depth counts the first state as 1. */
export interface Count {
  readonly name: string;
  readonly states: number;
  /** Null: not recorded. */
  readonly depth: number | null;
  /** Null: not measured, or mostly the start of Java. */
  readonly seconds: number | null;
  run(): Progress;
}

export function twoPhase(managers: number, symmetry = false): Progress {
  const question = questionFor({ dialect: { isSettled: () => true } }, twoPhaseModel, twoPhaseSetup(managers), {});
  return finished(check(twoPhaseModel, question, noLimits, { symmetry, partialOrder: false }));
}

const paxos = (acceptors: number, quorums: readonly [number, number] | 'grid', lastBallot: number) => ({
  name: `PaxosLab: ${acceptors} acceptors, quorums ${quorums}, ballots 0..${lastBallot}`,
  run: () => finished(search(paxosLab({ acceptors, quorums, lastBallot }), noLimits)),
});
const raft = (servers: number, lastTerm: number, longestLog: number, extra?: 'restarts' | 'symmetry') => ({
  name: `RaftLab: ${servers} servers, terms to ${lastTerm}, logs to ${longestLog}${extra ? `, ${extra}` : ''}`,
  run: () => finished(search(raftLab({ servers, lastTerm, longestLog, ...(extra && { [extra]: true }) }), noLimits)),
});
const ongaro = (servers: number, longestLog: 0 | 1, messages: number, faults = false) => ({
  name: `Ongaro's Raft: ${servers} servers, logs to ${longestLog}, messages to ${messages}${faults ? ', faults' : ''}`,
  run: () => finished(search(ongaroLab({ servers, longestLog, messages, faults }), noLimits)),
});

export const counts: readonly Count[] = [
  { name: 'TwoPhase: 3 managers', run: () => twoPhase(3), states: 288, depth: 11, seconds: null },
  { name: 'TwoPhase: 7 managers', run: () => twoPhase(7), states: 296_448, depth: 23, seconds: 5.9 },
  { ...paxos(3, [2, 2], 1), states: 3921, depth: 17, seconds: null },
  { ...paxos(3, [2, 2], 2), states: 185_369, depth: 25, seconds: 21.5 },
  { ...paxos(3, [3, 1], 2), states: 9689, depth: 25, seconds: 3.4 },
  { ...paxos(3, [1, 3], 2), states: 1_156_793, depth: 25, seconds: 87 },
  { ...paxos(4, [3, 2], 1), states: 20_609, depth: 21, seconds: 5.3 },
  { ...paxos(4, 'grid', 1), states: 39_937, depth: 21, seconds: null },
  { ...raft(2, 2, 1), states: 1957, depth: 20, seconds: null },
  { ...raft(2, 2, 1, 'restarts'), states: 9137, depth: 23, seconds: null },
  { ...raft(2, 2, 2), states: 243_061, depth: 31, seconds: 15 },
  { ...raft(3, 1, 1), states: 5402, depth: 17, seconds: null },
  { ...raft(3, 1, 2), states: 752_690, depth: 27, seconds: 81.9 },
  { ...raft(3, 2, 1), states: 836_817, depth: 26, seconds: 99 },
  { ...raft(3, 2, 1, 'symmetry'), states: 139_642, depth: 26, seconds: 25.6 },
  { ...ongaro(2, 1, 2), states: 4328, depth: null, seconds: null },
  { ...ongaro(2, 1, 2, true), states: 15_254, depth: 32, seconds: 6.4 },
  { ...ongaro(2, 1, 3), states: 24_330, depth: 34, seconds: 9.2 },
  { ...ongaro(2, 1, 3, true), states: 75_466, depth: null, seconds: null },
  { ...ongaro(3, 1, 1), states: 511_055, depth: 48, seconds: 59.8 },
  { ...ongaro(3, 0, 2), states: 1_362_716, depth: 42, seconds: 136.6 },
];
