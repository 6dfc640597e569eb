import type { Exchange } from '../exchange-types';
import { type Diagram, diagramOf, snapshotOf } from './diagram';
import { type Draft, emptyDraft } from './draft';
import { markBoxes } from './mark-boxes';
import { fixAll } from './order';
import { addDivider, endWait, placeStep, showsStep, skipStep } from './place-step';
import { bottomOf } from './row-size';
import { type HeadingRow, type LayoutOptions, needsLabel } from './rows';

export interface StillOptions {
  readonly from: number;
  readonly to: number;
  /** In the order of their steps. One with no step to show below it is left out. */
  readonly headings?: readonly Heading[];
  /** Each label has the room of a blank, so an exam and its solution have the same rows. */
  readonly hasRoomToWrite?: boolean;
}

export interface Heading {
  readonly step: number;
  /** A function gets the number of the heading among those that are drawn. */
  readonly text: string | ((number: number) => string);
}

const stepsInPart = 1000;

/** Lays a range of steps out for paper. It pauses now and then, so that the page can respond. */
export function* stillDiagramInParts(
  exchange: Exchange,
  options: LayoutOptions,
  { from, to, headings = [], hasRoomToWrite = false }: StillOptions,
): Generator<void, Diagram> {
  const draft = emptyDraft(exchange, { ...options, isStill: true, hasRoomToWrite });
  const ahead = [...headings];
  let headingCount = 0;
  for (const step of exchange.steps.slice(0, Math.min(exchange.length, to + 1))) {
    if (step.index % stepsInPart === 0) yield;
    draft.step = step.index;
    if (step.index < from) {
      skipStep(draft, step);
      continue;
    }
    while (ahead[1] !== undefined && ahead[1].step <= step.index) ahead.shift();
    const [heading] = ahead;
    if (heading !== undefined && heading.step <= step.index && showsStep(draft, step)) {
      endWait(draft, step.at);
      headingCount += 1;
      const text = typeof heading.text === 'string' ? heading.text : heading.text(headingCount);
      addDivider<HeadingRow>(draft, { type: 'heading', text });
      ahead.shift();
    }
    placeStep(draft, step);
  }
  fixAll(draft);
  fitRows(draft);
  return diagramOf(draft, snapshotOf(draft));
}

export function stillDiagram(exchange: Exchange, options: LayoutOptions, still: StillOptions): Diagram {
  const parts = stillDiagramInParts(exchange, options, still);
  for (let part = parts.next(); ; part = parts.next()) if (part.done) return part.value;
}

/** Rows have swapped and marks have become bars, so some rows now need more or less height. */
function fitRows(draft: Draft): void {
  for (const row of draft.rows) {
    if (row.type === 'late') row.repeatsLabel = row.flights.some((flight) => needsLabel(flight, row.position));
    if (row.type === 'marks') row.lineCount = Math.max(...markBoxes(draft, row.marks).map(({ lines }) => lines.length));
    row.top = bottomOf(draft.rows[row.position - 1], draft.hasRoomToWrite);
  }
}
