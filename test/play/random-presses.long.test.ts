import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { last, toArray } from '../../src/engine/kernel/vector';
import { currentTrace } from '../../src/engine/runs/selectors';
import { packages } from '../../src/protocols/packages';
import { pressButton } from '../../src/state/player/acts/buttons';
import type { PlayerState, PlayerStore } from '../../src/state/player/contract';
import { pendingPoint } from '../../src/state/player/story/played-point';
import { toldRun } from '../../src/state/player/story/told-run';
import { seedsOf } from '../share';
import { clusterOf, effectOf } from './cluster';
import { hastySentences } from './pace';
import { afterRandomPresses, playOf } from './random-presses';
import { afterAimedPresses } from './random-presses-aimed';
import { checkSharedSentences } from './shared-truths';

const setups: readonly string[] = [
  'servers: 5',
  'servers: 3; observers: 1',
  'servers: 3; config: {variant: paper}',
  'servers: 3; clients: {A: {}, B: {}}',
  'servers: 5; clients: {C1: {start: later, shuffle: off}}',
  'protocol: raft',
  'protocol: raft; servers: 3; config: {preVote: on, checkQuorum: on}',
  'protocol: paxos',
  'protocol: paxos; servers: 3',
  'protocol: multi-paxos',
  'protocol: multi-paxos; config: {prepares: always}',
  'protocol: fast-paxos',
  'protocol: paxos-commit',
  'protocol: two-phase-commit; config: {variant: presumed-nothing}',
  'protocol: two-phase-commit; config: {variant: presumed-abort}',
  'protocol: two-phase-commit; config: {variant: presumed-commit}',
  'protocol: two-phase-commit; config: {cooperation: on}',
  'protocol: three-phase-commit; config: {variant: book}',
  'protocol: three-phase-commit; config: {variant: skeen}',
  'protocol: three-phase-commit; config: {variant: book, recovery: ask}',
  'protocol: saga',
  'protocol: tcc',
  'protocol: outbox',
];

/** The checker of each protocol, from the folder of its package. */
const checkers = new Map();
for (const { name, protocols } of packages) {
  const { checkPlay } = await import(`../../src/protocols/${name}/test/check-play`);
  for (const id of protocols) checkers.set(id, checkPlay);
}

const problemsIn = (state: PlayerState): readonly string[] =>
  [checkSharedSentences, checkers.get(state.entry.protocol.id)]
    .flatMap((check) => check(playOf(state)))
    .concat(hastySentences(state));

it('tries every protocol', () => {
  const tried = setups.map((setup) => clusterOf(setup).getState().entry.protocol.id);
  expect(new Set(tried)).toEqual(new Set(entries.map(({ protocol }) => protocol.id)));
});

it.each(setups)('with %s, random presses are told truly, and Restore all brings service back', async (setup) => {
  for (const seed of seedsOf(4)) expectTruthAndRecovery(await afterRandomPresses(setup, seed), seed);
});

it.each(setups)('with %s, faults during a recovery are told truly, and Restore all brings service back', (setup) => {
  for (const seed of seedsOf(6)) expectTruthAndRecovery(afterAimedPresses(setup, seed), seed);
});

function expectTruthAndRecovery({ getState }: PlayerStore, seed: number): void {
  const where = (): string => [`seed ${seed}`, ...getState().commandLog.map(({ text }) => text)].join('; ');
  expect(problemsIn(getState()), where()).toEqual([]);
  // Nothing may be broken yet, and then Restore all would not stop the fault.
  const pending = pendingPoint(getState());
  if (pending !== null) getState().seekStep(pending.struckAt);
  pressButton(getState(), 'restore');
  getState().toEnd();
  expect(effectOf(getState(), 'restore'), where()).toBe('nothingBroken');
  // A decided Paxos disables its button. A client that asks anyway gets the decision.
  if (effectOf(getState(), 'write') === 'decided') getState().actByKey('write');
  else expect(pressButton(getState(), 'write'), where()).toBe(true);
  expect(last(currentTrace(getState()).head.world.requests)?.step, where()).toBe(getState().step);
  getState().toEnd();
  expectServedOrExplained(getState, where());
  expect(problemsIn(getState()), where()).toEqual([]);
}

/** With these, a change of the key sentences or of the crash points does not move the presses of a chosen seed. */
const explained = { explainsEveryStep: true, playsPoints: false };

it.each([
  ['protocol: multi-paxos', 26, 'LOST'],
  ['protocol: multi-paxos; config: {prepares: always}', 6, 'NOTLEADER'],
])('with %s, a leader with an old ballot says why a request fails', async (setup, seed, error) => {
  const { getState } = await afterRandomPresses(setup, seed, explained);
  for (const id of ['restore', 'write'] as const) {
    pressButton(getState(), id);
    getState().toEnd();
  }
  expect(errorOfLastRequest(getState())).toBe(error);
  expectServedOrExplained(getState, setup);
  expect(problemsIn(getState())).toEqual([]);
});

it.each([
  ['protocol: raft', 10, 'story.replaced'],
  ['protocol: paxos; servers: 3', 15, 'paxos.story.because.knowsAlready'],
  ['protocol: multi-paxos', 10, 'paxos.story.because.lostClient'],
])('with %s, the presses of seed %i lead to %s', async (setup, seed, id) => {
  const state = (await afterRandomPresses(setup, seed, explained)).getState();
  expect(playOf(state).scenes.flatMap(({ claim }) => [claim.says.id, claim.because?.id])).toContain(id);
  expect(problemsIn(state)).toEqual([]);
});

it.each([
  ['protocol: raft', 1, 'a server catches up late'],
  ['protocol: multi-paxos; config: {prepares: always}', 80, 'an old leader answers late'],
  ['protocol: paxos-commit', 131, 'an acceptor refuses its own ballot'],
])('with %s and seed %i, Restore all is told truly, although %s', async (setup, seed) => {
  const { getState } = await afterRandomPresses(setup, seed, explained);
  pressButton(getState(), 'restore');
  getState().toEnd();
  expect(problemsIn(getState())).toEqual([]);
});

/** A leader of Multi-Paxos can learn of a higher ballot only through a request. The story must say so, and the next one is served. */
function expectServedOrExplained(getState: PlayerStore['getState'], where: string): void {
  const kind = { LOST: 'lost', NOTLEADER: 'givesUp' }[errorOfLastRequest(getState())];
  if (kind !== undefined) {
    const asked = last(currentTrace(getState()).head.world.requests);
    const told = toArray(toldRun(getState()).telling.scenes).filter(({ step }) => step > asked.step);
    expect(
      told.map(({ claim }) => claim.kind),
      where,
    ).toContain(kind);
    pressButton(getState(), 'write');
    getState().toEnd();
  }
  expect(errorOfLastRequest(getState()), where).toBeNull();
}

function errorOfLastRequest(state: PlayerState): string | null {
  const outcome = last(currentTrace(state).head.world.requests)?.outcome;
  return outcome?.type === 'answered' ? outcome.result.error : 'no answer';
}
