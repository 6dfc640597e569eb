import type { ProtocolEntry } from '../kernel/entry';
import { toArray } from '../kernel/vector';
import { exchangeInParts } from '../messages/exchange-in-parts';
import type { AnyTrace } from '../runs/any-trace';
import { exactLines } from '../runs/exact-lines';
import { madeRunOf } from '../runs/made-run';
import { scenarioText } from '../runs/scenario-text';
import { chaptersWithin } from './report/chapters-within';
import { escaped, heading, paragraph } from './report/markdown';
import { opening } from './report/opening';
import type { ReportedRun } from './report/reported-run';
import { writeChapters } from './report/write-chapters';
import { clipped, wholeRun } from './step-range';
import type { WriteOptions } from './write-options';

/** Writes a report to hand out: the start, the chapters, the invariants and the scenario. Steps count from 1, as on the page. */
export function* writeMarkdown(trace: AnyTrace, entry: ProtocolEntry, options: WriteOptions): Generator<string> {
  const { title, words, annotator, notes = [] } = options;
  const run: ReportedRun = { trace, entry, words };
  const range = clipped(trace, options.range ?? wholeRun);
  yield* opening(run, title, range);
  for (const _ of exchangeInParts(trace, entry.portrait, annotator, range.to + 1)) yield '';
  yield* writeChapters(run, yield* chaptersWithin(run, range, notes), options);
  yield* invariants(run, range.to);
  // No scenario reproduces a run that was observed in real logs.
  if (entry.continued === undefined) yield* scenario(run, title);
}

/** An invariant that broke before the range does not hold in it. */
function* invariants({ trace, entry, words }: ReportedRun, lastStep: number): Generator<string> {
  const violations = toArray(trace.violations).filter(({ step }) => step <= lastStep);
  const { invariants: all } = trace.protocol.auditor;
  if (all.length > 0) yield `${heading(words('export.report.invariants'))}\n`;
  const names: string[] = [];
  for (const { id } of all) {
    const textId = `${entry.portrait.catalogue}.invariant.${id}`;
    const [name, rule] = [words(`${textId}.name`), words(textId)];
    const first = violations.find(({ invariant }) => invariant === id);
    if (first === undefined) names.push(name);
    else yield `- ${escaped(words('export.report.broken', { name, rule, step: String(first.step + 1) }))}\n`;
  }
  if (names.length > 0) yield `- ${escaped(words('export.report.holds', { names }))}\n`;
}

/** Every line of a scenario begins with a key or a command. So text from the user cannot close the fence. */
function* scenario({ trace, entry, words }: ReportedRun, title: string): Generator<string> {
  yield heading(words('export.scenario')) + paragraph(words('export.report.scenario'));
  const text = scenarioText({ ...madeRunOf(trace, entry, title), title }, exactLines(trace, entry));
  yield `\n\`\`\`text\n${text}\`\`\`\n`;
}
