import { firstIndex } from '../../kernel/first-index';
import type { StepIndex } from '../../kernel/ids';
import { oncePer } from '../../kernel/once-per';
import type { Exchange } from '../exchange-types';
import { findOrAdd } from '../recent';
import { type Diagram, diagramOf, type Snapshot, snapshotOf } from './diagram';
import { type Draft, emptyDraft, noWait } from './draft';
import { placeStep } from './place-step';
import type { LayoutOptions } from './rows';

/** The diagram of a run after each of its steps. A longer version of the run shares the rest, so only `length` steps count. */
export interface Layout {
  readonly draft: Draft;
  /** One for each step that changes the picture. */
  readonly snapshots: readonly Snapshot[];
  readonly length: number;
}

interface Progress {
  readonly key: string;
  readonly draft: Draft;
  readonly snapshots: Snapshot[];
  placedCount: number;
}

const progressOf = oncePer((_steps: object): Progress[] => []);

/** It places only the steps that no earlier call has placed. */
export function layOut(exchange: Exchange, options: LayoutOptions): Layout {
  const { steps, length } = exchange;
  const key = JSON.stringify([options.lanes, options.width, options.showsAll]);
  const progress = findOrAdd(
    progressOf(steps),
    (known) => known.key === key && known.draft.t === options.t,
    (): Progress => ({
      key,
      draft: emptyDraft(exchange, { ...options, isStill: false, hasRoomToWrite: false }),
      snapshots: [],
      placedCount: 0,
    }),
  );
  const { draft, snapshots } = progress;
  for (const step of steps.slice(progress.placedCount, length)) {
    placeStep(draft, step);
    if (draft.changedAt === step.index) snapshots.push(snapshotOf(draft));
    progress.placedCount++;
  }
  return { draft, snapshots, length };
}

const beginning: Snapshot = { step: -1, fixedCount: 0, floating: [], wait: noWait };

const snapshotAt = ({ snapshots, length }: Layout, step: number): Snapshot =>
  snapshots[firstIndex(snapshots, (each) => each.step > Math.min(step, length - 1)) - 1] ?? beginning;

/** The same as the diagram of a run that ends with this step. */
export const diagramAt = (layout: Layout, step: number): Diagram => diagramOf(layout.draft, snapshotAt(layout, step));

/** The latest step up to this one that has changed the picture, or -1. */
export const lastDrawnStep = (layout: Layout, step: number): number => snapshotAt(layout, step).step;

/** The nearest later or earlier step in which an arrow ends. */
export function nextArrowStep(
  { draft: { arrowSteps }, length }: Layout,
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
