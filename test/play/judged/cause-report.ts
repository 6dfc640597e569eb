// Lists the timeouts whose named cause is doubtful: the run fails in the same way on a network without that cause.
import '../../../src/cli/provide-texts';
import { begin, extend, intervene } from '../../../src/engine/kernel/run';
import { toArray } from '../../../src/engine/kernel/vector';
import { latestTimeout } from '../../../src/engine/story/failed-rounds';
import { tabSources } from '../network-fixture';
import { anyPlay } from './any-play';
import { toldSentences } from './told-sentences';

/** For each cause: the timing without it, and the acts that bring it back. */
const cures = {
  'timeouts.late': { timing: { latency: [100, 200] }, acts: ['latency', 'slowLink', 'delay'] },
  'timeouts.disk': { timing: { disk: [100, 200] }, acts: ['slowDisk'] },
  'timeouts.lost': { timing: { loss: 0 }, acts: ['loss', 'drop'] },
  'timeouts.stalled': { timing: { loss: 0 }, acts: ['loss', 'drop'] },
};

/** The same acts at the same times, as far as they are still possible. */
function cured({ protocol, setup, interventions, steps, head }, cure) {
  let trace = begin(protocol, { ...setup, timing: { ...setup.timing, ...cure.timing } });
  for (const { act, at } of toArray(interventions))
    if (!cure.acts.includes(act.type) && !('message' in act)) trace = intervene(trace, act, at).trace ?? trace;
  for (let left = steps.length + 500; left > 0; left--) trace = extend(trace, head.world.now) ?? trace;
  return trace;
}

const [first, last] = (process.env.ENSEMBLE_PLAYS ?? '1..8').split('..').map(Number);
let named = 0;
for (const tabRun of tabSources)
  for (let seed = first; seed <= last; seed++) {
    const state = (await anyPlay(tabRun, seed)).getState();
    const told = toldSentences(state).find(({ id }) => id in cures);
    if (told === undefined) continue;
    named += 1;
    const left = latestTimeout(cured(told.past(), cures[told.id]), state.entry.story);
    if (left !== null)
      console.log(`${tabRun.id}, seed ${seed}, step ${told.step}: ${told.text()} Without it: ${left.evidence.cause}`);
  }
console.log(`${named} plays name a cause.`);
