import { expect, it } from 'vitest';
import { actorOf, isSave, repeatStep, worldAt } from '../../src/engine/kernel/run';
import { slice } from '../../src/engine/kernel/vector';
import { currentTrace } from '../../src/engine/runs/selectors';
import { causeOfWrite } from '../../src/engine/steps/disk-writes';
import { stepsOfWrite } from '../../src/ui/views/algorithm/steps-of-write';
import { clusterOf } from '../play/cluster';

/** The steps in which the follower S1 begins its last two writes, and the steps that the two that end last go back to. */
function lastWrites(commands) {
  const player = clusterOf('protocol: zookeeper; servers: 3', `run settled; slow disk S1 50x; ${commands}; run 2s`);
  const trace = currentTrace(player.getState());
  const steps = [...slice(trace.steps)].filter((step) => actorOf(step) === 1);
  const begun = steps.filter(({ effects }) => effects.some(({ type }) => type === 'persist'));
  // A long run does not keep its worlds. Those of a replay share no objects with the steps.
  const replayed = [worldAt(trace, -1)];
  for (const step of slice(trace.steps)) replayed.push(repeatStep(trace, replayed.at(-1), step));
  const worlds = (index) => replayed[index + 1];
  const saves = steps.filter(isSave).slice(-2);
  return {
    begun: begun.slice(-2).map(({ index }) => index),
    causes: saves.map((step) => causeOfWrite(worlds, step)),
    saved: saves.flatMap((step) => stepsOfWrite(trace, step)),
  };
}

it('a write that has waited for another goes back to its own step', () => {
  const { begun, causes, saved } = lastWrites('leader set /a 1; run 20ms; leader set /b 2');
  expect(causes).toEqual(begun);
  expect(saved).toEqual(begun);
});

it('a write that has ended during a pause is not mistaken for the one that still goes on', () => {
  const { begun, causes, saved } = lastWrites(
    'leader set /a 1; leader set /b 2; run 20ms; pause S1; run 200ms; resume S1',
  );
  expect(causes).toEqual(begun);
  expect(saved).toEqual(begun);
});

it('each of two writes that have ended during a pause goes back to its own step', () => {
  const { begun, causes, saved } = lastWrites(
    'leader set /a 1; leader set /b 2; run 20ms; pause S1; run 480ms; resume S1',
  );
  expect(causes).toEqual(begun);
  expect(saved).toEqual(begun);
});
