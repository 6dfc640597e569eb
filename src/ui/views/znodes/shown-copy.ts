import { createStore } from 'zustand/vanilla';
import type { Translate } from '../../../engine/i18n/translator';
import { assert } from '../../../engine/kernel/assert';
import { type ProcessId, type StepIndex, stepIndex } from '../../../engine/kernel/ids';
import { oncePer } from '../../../engine/kernel/once-per';
import { at } from '../../../engine/kernel/vector';
import type { TreeCopy } from '../../../engine/kernel/znodes';
import type { AnyTrace, AnyWorld } from '../../../engine/runs/any-trace';
import { worldOf } from '../../../engine/runs/selectors';
import { sceneAt, type ToldRun } from '../../../state/player/told-run';

/** The server whose tree the user has chosen in a run. Exported pictures show it too. */
export const serverChoice = oncePer((_: AnyTrace['setup']) => createStore<ProcessId | null>()(() => null));

export function shownCopy(copies: readonly TreeCopy[], chosen: ProcessId | null): TreeCopy {
  const copy =
    copies.find(({ server }) => server === chosen) ?? copies.find(({ standing }) => standing === 'reference');
  assert(copy !== undefined, 'one copy is the reference');
  return copy;
}

export const remarkOn = ({ isDown, standing }: TreeCopy, t: Translate): string =>
  isDown ? t('znodes.down') : standing === 'behind' ? t('znodes.behind') : '';

/** A step passes too quickly to be seen. So all changes that have led to a sentence keep their marks while it stands. */
export const worldBeforeScene = (run: ToldRun, trace: AnyTrace, step: StepIndex): AnyWorld =>
  worldOf(trace, at(run.telling.scenes, sceneAt(run, step) - 1)?.step ?? stepIndex(-1));
