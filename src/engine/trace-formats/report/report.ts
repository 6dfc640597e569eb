import { rewind } from '../../kernel/run';
import { toArray } from '../../kernel/vector';
import { exchangeInParts } from '../../messages/exchange-in-parts';
import { withNotes } from '../../narration/notes';
import { exactLines } from '../../runs/exact-lines';
import { madeRunOf } from '../../runs/made-run';
import { scenarioText } from '../../runs/scenario-text';
import { tellInParts } from '../../story/telling';
import { clipped, wholeRun } from '../step-range';
import { reportParts, type WriteOptions } from '../write-options';
import { type Blocks, collected, heading, paragraph, pausing } from './blocks';
import { chaptersWithin } from './chapters-within';
import { diagramOf } from './diagram';
import { opening } from './opening';
import { heightsOf, paper, roomAfter } from './paper';
import { printedConclusion } from './printed-conclusion';
import { receiptLists } from './receipt-lists';
import { isObserved, type ReportedRun } from './reported-run';
import { otherRuns, summaryBlocks } from './summary-lists';
import type { ToldRange } from './with-receivers';
import { writeChapters } from './write-chapters';

/** The one document about a run. The diagram and the steps are made when they are read. Steps count from 1, as on the page. */
export function* reportOf(run: ReportedRun, options: WriteOptions): Blocks {
  const { trace, entry } = run;
  const { title, description, annotator, notes = [], parts = reportParts } = options;
  const range = clipped(trace, options.range ?? wholeRun);
  const telling = withNotes(yield* pausing(tellInParts(rewind(trace, range.to), entry.story)), notes);
  const summary = parts.includes('summary')
    ? yield* collected(summaryPart({ ...run, telling, range, annotator }, options))
    : [];
  const front = [...opening(run, title, range), ...(description ? [paragraph(description)] : []), ...summary];
  yield* front;
  if (parts.includes('diagram') && !isObserved(run)) yield* diagramOf(run, options, roomAfter(front));
  if (!parts.includes('steps')) return;
  yield* stepTables(run, options);
  yield* scenario(run, title);
}

/** Whether the part `steps` fills at most this many pages. It reads no further. */
export function* stepsFitOn(pages: number, run: ReportedRun, options: WriteOptions): Generator<void, boolean> {
  let room = pages * paper.height;
  for (const blocks of [stepTables(run, options), scenario(run, options.title)])
    for (const height of heightsOf(blocks)) {
      room -= height;
      if (room < 0) return false;
      yield;
    }
  return true;
}

function* stepTables(run: ReportedRun, options: WriteOptions): Blocks {
  const { trace, entry } = run;
  const range = clipped(trace, options.range ?? wholeRun);
  yield* pausing(exchangeInParts(trace, entry.portrait, options.annotator, range.to + 1));
  yield* writeChapters(run, yield* pausing(chaptersWithin(run, range, options.notes ?? [])), options);
}

/** All of it comes before the diagram, so that a short run has its whole result on the first page. */
function* summaryPart(run: ToldRange, options: WriteOptions): Blocks {
  const { telling, range } = run;
  yield* summaryBlocks(run);
  yield* conclusion(run, options);
  yield* receiptLists(run, telling, range);
  yield* invariants(run, range.to);
  yield* otherRuns(run, options);
}

function* conclusion(run: ToldRange, { language = 'en' }: WriteOptions): Blocks {
  const { trace, words, range } = run;
  const claim = range.to < range.from ? null : printedConclusion({ ...run, trace: rewind(trace, range.to) }, language);
  if (claim === null) return;
  yield heading(words('story.conclusion'));
  yield { type: 'list', lead: words(claim.says), items: claim.because ? [words(claim.because)] : [] };
}

/** An invariant that broke before the range does not hold in it. */
function* invariants({ trace, entry, words }: ReportedRun, lastStep: number): Blocks {
  const violations = toArray(trace.violations).filter(({ step }) => step <= lastStep);
  const { invariants: all } = trace.protocol.auditor;
  if (all.length === 0) return;
  const items: string[] = [];
  const names: string[] = [];
  for (const { id } of all) {
    const textId = `${entry.portrait.catalogue}.invariant.${id}`;
    const [name, rule] = [words(`${textId}.name`), words(textId)];
    const first = violations.find(({ invariant }) => invariant === id);
    if (first === undefined) names.push(name);
    else items.push(words('export.report.broken', { name, rule, step: String(first.step + 1) }));
  }
  if (names.length > 0) items.push(words('export.report.holds', { names }));
  yield heading(words('export.report.invariants'));
  yield { type: 'list', lead: '', items };
}

function* scenario(run: ReportedRun, title: string): Blocks {
  if (isObserved(run)) return;
  const { trace, entry, words } = run;
  yield heading(words('export.scenario'));
  yield paragraph(words('export.report.scenario'));
  const text = scenarioText({ ...madeRunOf(trace, entry, title), title }, exactLines(trace, entry));
  yield { type: 'code', text };
}
