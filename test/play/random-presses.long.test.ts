import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { advance, between, seeded } from '../../src/engine/kernel/random';
import { last, toArray } from '../../src/engine/kernel/vector';
import { currentTrace } from '../../src/engine/runs/selectors';
import { buttonsOf, pressButton } from '../../src/state/player/buttons';
import type { PlayerState, PlayerStore } from '../../src/state/player/contract';
import { stillClock } from '../../src/state/player/player-fixture';
import { toldRun } from '../../src/state/player/told-run';
import { seedsOf } from '../share';
import { clusterOf, effectOf } from './cluster';

const setups: readonly string[] = [
  'servers: 5',
  'servers: 3; observers: 1',
  'servers: 3; config: {variant: paper}',
  'servers: 3; clients: {A: {}, B: {}}',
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

it('tries every protocol', () => {
  const tried = setups.map((setup) => clusterOf(setup).getState().entry.protocol.id);
  expect(new Set(tried)).toEqual(new Set(entries.map(({ protocol }) => protocol.id)));
});

it.each(setups)('with %s, a request is served after random presses and Restore all', async (setup) => {
  for (const seed of seedsOf(4)) {
    const { getState } = await afterRandomPresses(setup, seed);
    const where = (): string => [`seed ${seed}`, ...getState().commandLog.map(({ text }) => text)].join('; ');
    pressButton(getState(), 'restore');
    getState().toEnd();
    expect(effectOf(getState(), 'restore'), where()).toBe('nothingBroken');
    // A decided Paxos offers Start over. A client that asks anyway gets the decision.
    if (effectOf(getState(), 'write') === 'startOver') getState().actByKey('write');
    else expect(pressButton(getState(), 'write'), where()).toBe(true);
    expect(last(currentTrace(getState()).head.world.requests)?.step, where()).toBe(getState().step);
    getState().toEnd();
    expectServedOrExplained(getState, where());
  }
});

it.each([
  ['protocol: multi-paxos', 26, 'LOST'],
  ['protocol: multi-paxos; config: {prepares: always}', 6, 'NOTLEADER'],
])('with %s, a leader with an old ballot says why a request fails', async (setup, seed, error) => {
  const { getState } = await afterRandomPresses(setup, seed);
  for (const id of ['restore', 'write'] as const) {
    pressButton(getState(), id);
    getState().toEnd();
  }
  expect(errorOfLastRequest(getState())).toBe(error);
  expectServedOrExplained(getState, setup);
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

/** Between two presses, the user watches for a while, or steps into the middle of what happens. */
async function afterRandomPresses(setup: string, seed: number): Promise<PlayerStore> {
  const clock = stillClock();
  const player = clusterOf(`${setup}; seed: ${seed}`, '', clock);
  const { getState } = player;
  let random = seeded(seed, setup);
  const upTo = (most: number): number => {
    random = advance(random);
    return between(random, 0, most);
  };
  let wallMs = 0;
  let writes = 0;
  for (let presses = 2 + upTo(8); presses > 0; presses--) {
    const { id, effect } = buttonsOf(getState())[upTo(3)];
    expect(pressButton(getState(), id), `seed ${seed}: ${id}`).toBe(['acts', 'command'].includes(effect.type));
    if (effect.type === 'command') writes++;
    if (upTo(2) === 0) for (let steps = upTo(20); steps > 0; steps--) getState().stepForward();
    else
      for (let frames = upTo(25) ** 2; frames > 0; frames--) {
        wallMs += 100;
        clock.frame(wallMs);
        // After its story, the cluster goes on in a microtask.
        await Promise.resolve();
      }
  }
  const requests = toArray(currentTrace(getState()).interventions).filter(({ act }) => act.type === 'request');
  expect(requests, `seed ${seed}: only the user makes requests`).toHaveLength(writes);
  return player;
}
