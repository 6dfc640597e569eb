import { type StepIndex, stepIndex } from '../../../engine/kernel/ids';
import { at } from '../../../engine/kernel/vector';
import type { AnyTrace, AnyWorld } from '../../../engine/runs/any-trace';
import { worldOf } from '../../../engine/runs/selectors';
import { sceneAt, type ToldRun } from '../../../state/player/story/told-run';

/** A step passes too quickly to be seen. So all changes that have led to a sentence keep their marks while it stands. */
export const worldBeforeScene = (run: ToldRun, trace: AnyTrace, step: StepIndex): AnyWorld =>
  worldOf(trace, at(run.telling.scenes, sceneAt(run, step) - 1)?.step ?? stepIndex(-1));
