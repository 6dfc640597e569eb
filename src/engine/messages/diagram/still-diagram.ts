import type { Exchange } from '../exchange-types';
import { type Diagram, diagramOf, snapshotOf } from './diagram';
import { type Draft, emptyDraft } from './draft';
import { markBoxes } from './mark-boxes';
import { fixAll } from './order';
import { addDivider, endWait, placeStep, showsStep, skipStep } from './place-step';
import { bottomOf } from './row-size';
import { type HeadingRow, type LayoutOptions, needsLabel, type Row } from './rows';

export interface StillOptions {
  readonly from: number;
  readonly to: number;
  /** In the order of their steps. One with no row below it is left out. */
  readonly headings?: readonly Heading[];
  /** Each label has the room of a blank, so an exam and its solution have the same rows. */
  readonly hasRoomToWrite?: boolean;
}

export interface Heading {
  readonly step: number;
  /** It gets the number of the heading among those that are drawn. */
  text(number: number): string;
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
  const placed = new Map<Row, Heading>();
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
      placed.set(addDivider<HeadingRow>(draft, { type: 'heading', text: null }), heading);
      ahead.shift();
    }
    placeStep(draft, step);
  }
  fixAll(draft);
  nameHeadings(draft, placed);
  fitRows(draft);
  return diagramOf(draft, snapshotOf(draft));
}

/** The steps of a chapter may only end arrows that stand above its heading. */
function nameHeadings({ rows }: Draft, headings: ReadonlyMap<Row, Heading>): void {
  let number = 0;
  for (const [i, row] of rows.entries()) {
    if (row.type !== 'heading' || (rows[i + 1]?.type ?? 'heading') === 'heading') continue;
    row.text = headings.get(row)?.text(++number) ?? null;
  }
}

/** Rows have swapped and marks have become bars, so some rows now need more or less height. */
function fitRows(draft: Draft): void {
  for (const row of draft.rows) {
    if (row.type === 'late') row.repeatsLabel = row.flights.some((flight) => needsLabel(flight, row.position));
    if (row.type === 'marks') row.lineCount = Math.max(...markBoxes(draft, row.marks).map(({ lines }) => lines.length));
    row.top = bottomOf(draft.rows[row.position - 1], draft.hasRoomToWrite);
  }
}
