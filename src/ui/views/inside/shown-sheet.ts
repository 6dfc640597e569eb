import { assert } from '../../../engine/kernel/assert';
import { type Instant, type StepIndex, stepIndex } from '../../../engine/kernel/ids';
import { at } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { worldOf } from '../../../engine/runs/selectors';
import type { Selection } from '../../../engine/runs/view';
import { sceneAt, type ToldRun } from '../../../state/player/story/told-run';
import type { Inside, Sheet, SheetMoment } from '../../panels/sheet';

export function momentAt(trace: AnyTrace, step: StepIndex, now: Instant, selection: Selection | null): SheetMoment {
  const before = step < 0 ? null : worldOf(trace, stepIndex(step - 1));
  const chosen = selection?.type === 'process' ? selection.id : null;
  return { trace, step, world: worldOf(trace, step), before, now, chosen };
}

/** The sheet with this id, or else that of the newest claim that has one. So a step shows the same sheet in both directions. */
export function shownSheet(
  { sheets, sheetFor }: Inside,
  id: string | null | undefined,
  run: ToldRun,
  { step, world }: Pick<SheetMoment, 'step' | 'world'>,
): Sheet {
  let found = sheets.find((sheet) => sheet.id === id);
  for (let i = sceneAt(run, step); found === undefined && i >= 0; i--) {
    const scene = at(run.telling.scenes, i);
    const wanted = scene && sheetFor(scene.claim, world);
    found = sheets.find((sheet) => sheet.id === wanted);
  }
  found ??= sheets[0];
  assert(found !== undefined, 'the protocol has a sheet');
  return found;
}
