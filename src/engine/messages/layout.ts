import { firstIndex } from '../kernel/first-index';
import { type StepIndex, stepIndex } from '../kernel/ids';
import { oncePer } from '../kernel/once-per';
import type { Exchange } from './exchange-types';
import { placeStep } from './place-step';
import { findOrAdd } from './recent';
import { emptySheet, gaps, type LayoutOptions, type Sheet } from './sheet';

export type { LayoutOptions };

/** A run in one long row. A longer version of the run shares `sheet` and `heads`, so only the first `length` steps count. */
export interface Layout {
  readonly sheet: Sheet;
  /** The place of the playhead after each step. */
  readonly heads: readonly number[];
  readonly length: number;
  readonly width: number;
}

const sheetsOf = oncePer((_steps: object): { readonly sheet: Sheet; readonly heads: number[] }[] => []);

/** It places only the steps that no earlier call has placed. */
export function layOut({ trace, steps, length }: Exchange, options: LayoutOptions): Layout {
  const { sheet, heads } = findOrAdd(
    sheetsOf(steps),
    (known) => areEqual(known.sheet.options, options),
    () => ({ sheet: emptySheet(trace.setup, options), heads: [] }),
  );
  for (const step of steps.slice(heads.length, length)) {
    placeStep(sheet, step);
    heads.push(sheet.head);
  }
  return { sheet, heads, length, width: (heads[length - 1] ?? 0) + gaps.arrow };
}

const areEqual = (a: LayoutOptions, b: LayoutOptions): boolean =>
  a.t === b.t && a.showsAll === b.showsAll && a.labelWidth === b.labelWidth && a.lanes.join() === b.lanes.join();

/** Where the playhead stands after a step: right of everything that has happened. */
export const xOfStep = ({ heads, length }: Layout, step: number): number => heads[Math.min(step, length - 1)] ?? 0;

/** The step with which the playhead reaches a place. */
export const stepAtX = ({ heads, length }: Layout, x: number): StepIndex =>
  stepIndex(
    Math.min(
      length - 1,
      firstIndex(heads, (head) => head >= x),
    ),
  );

/** The nearest later or earlier step in which an arrow ends. */
export function nextArrowStep(
  { sheet: { arrowSteps }, length }: Layout,
  step: number,
  direction: 1 | -1,
): StepIndex | null {
  const position =
    direction === 1
      ? firstIndex(arrowSteps, (other) => other > step)
      : firstIndex(arrowSteps, (other) => other >= step) - 1;
  const found = arrowSteps[position];
  return found !== undefined && found < length ? found : null;
}
