import { isSave } from '../../kernel/run';
import { slice } from '../../kernel/vector';
import { exchangeOf } from '../../messages/exchange';
import type { FoldReason } from '../../messages/exchange-types';
import { contextsOf } from '../../messages/step-context';
import type { ChapterRange } from '../chapter-ranges';
import type { WriteOptions } from '../write-options';
import { writtenOut } from '../written-out';
import { type Block, type Blocks, heading, paragraph } from './blocks';
import { isObserved, type ReportedRun } from './reported-run';
import { stateAfter } from './state-table';
import { merged, rowBlock, type StepRow, stepRow } from './step-row';

const columns = ['step', 'time', 'who', 'what', 'why', 'sends'];

/** Each chapter has its steps, the number of folded ones, and the state at its end. One without a row joins the next. */
export function* writeChapters(run: ReportedRun, chapters: readonly ChapterRange[], options: WriteOptions): Blocks {
  const { words } = run;
  const titles = columns.map((id) => words(`export.report.${id}`));
  const head: Block = { type: 'tableHead', titles, numberColumns: 2 };
  const folded = new Map<FoldReason, number>();
  for (const chapter of chapters) {
    const title = heading(words(chapter.title ?? 'export.report.steps'));
    const shorten = reasonsOnce(run);
    let hasRows = false;
    for (const row of isObserved(run) ? sentenceRows(run, chapter) : rowsIn(run, chapter, options)) {
      if (typeof row === 'string') {
        folded.set(row, (folded.get(row) ?? 0) + 1);
        yield;
      } else {
        if (!hasRows) yield* [title, head];
        hasRows = true;
        yield rowBlock(run, shorten(row));
      }
    }
    if (!hasRows && chapter !== chapters.at(-1)) continue;
    if (!hasRows) yield title;
    const kinds = [...folded].map(([reason, count]) => words('export.report.fold', { reason, count }));
    folded.clear();
    if (kinds.length > 0) yield paragraph(words('export.report.folded', { kinds }));
    yield* stateAfter(run, chapter.to);
  }
}

/** Replaces a reason that an earlier row has given by the number of that row, if that is much shorter. */
function reasonsOnce({ words }: ReportedRun): (row: StepRow) => StepRow {
  const references = new Map<string, string>();
  return (row) => {
    const why = references.get(row.why);
    if (why === undefined) references.set(row.why, words('export.report.asIn', { step: String(row.first + 1) }));
    return why !== undefined && 3 * why.length <= row.why.length ? { ...row, why } : row;
  };
}

const sentenceRows = ({ words }: ReportedRun, { from, scenes }: ChapterRange): readonly StepRow[] =>
  scenes
    .filter(({ step }) => step >= from)
    .map(({ step, at, claim: { actor, says, because } }) => ({
      first: step,
      last: step,
      at,
      process: actor,
      what: words(writtenOut(says)),
      why: because ? words(because) : '',
      sends: [],
    }));

/** The rows in their order, and the reason of each folded step. */
function* rowsIn(
  run: ReportedRun,
  { from, to, scenes }: ChapterRange,
  { annotator, hasEveryStep = false }: WriteOptions,
): Generator<StepRow | FoldReason> {
  const { trace, entry } = run;
  const exchange = exchangeOf(trace, entry.portrait, annotator, to + 1);
  const contextOf = contextsOf(trace);
  // A wait is told at whichever step the run comes to rest.
  const headlines = new Set(scenes.filter(({ claim }) => claim.kind !== 'waiting').map(({ step }) => step));
  let open: StepRow | null = null;
  for (const step of slice(trace.steps, from, to + 1)) {
    const exchanged = exchange.steps[step.index];
    if (exchanged === undefined || exchanged.folded === 'handling') continue;
    // A leader counts its own disk. That needs no arrow, but without its row the counts would not add up.
    const decides = isSave(step) && step.effects.some(({ type }) => type === 'because' || type === 'reach');
    if (exchanged.folded !== null && !hasEveryStep && !decides && !headlines.has(step.index)) {
      yield exchanged.folded;
      continue;
    }
    const context = contextOf(step);
    const account = context && annotator?.account?.(context);
    const row = stepRow(run, step, exchanged, account ?? null);
    if (row === null) continue;
    // A send belongs to the row that has caused it, and not to one that comes in between.
    const both: StepRow | null = open && !hasEveryStep && Number(step.cause) >= open.first ? merged(open, row) : null;
    if (open !== null && both === null) yield open;
    open = both ?? row;
  }
  if (open !== null) yield open;
}
