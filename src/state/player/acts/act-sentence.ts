import type { StepIndex } from '../../../engine/kernel/ids';
import type { Sentence } from '../../../engine/kernel/sentence';
import { at } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import type { PlayerState } from '../contract';
import { sceneAt, toldRun } from '../story/told-run';

/** What the story says about an act. If it says something more important then, the headline of the step. */
export function sentenceOfAct(state: PlayerState, step: StepIndex): Sentence | null {
  const [trace, run] = [currentTrace(state), toldRun(state)];
  const [scene, done] = [at(run.telling.scenes, sceneAt(run, step)), at(trace.steps, step)];
  if (scene?.step === step || done === undefined) return scene?.claim.says ?? null;
  return state.entry.portrait.narrate(trace, done)[0] ?? null;
}
