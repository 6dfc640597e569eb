import { withNotes } from '../../story/notes';
import { rulesOffText } from '../../story/rules-off';
import { tellInParts } from '../../story/telling';
import { clipped, wholeRun } from '../step-range';
import type { OtherRun } from '../write-options';
import { type Block, type Blocks, heading, pausing, type RichText } from './blocks';
import type { ReportedRun } from './reported-run';
import { type Episode, type SummaryLine, sentencesText, summaryOf } from './summary';

type Words = ReportedRun['words'];

/** Rivals can duel for thousands of steps. */
const mostLines = 24;

/** An act with its key sentences. */
export const episodeList = ({ act, lines }: Episode, words: Words): Block => ({
  type: 'list',
  lead: act ? sentencesText([act.says, act.because], words) : '',
  items: itemsOf(lines, words),
});

/** Each of them in short: its acts, its points, and how each act ends. */
export function* otherRuns(run: ReportedRun, others: readonly OtherRun[]): Blocks {
  const { words } = run;
  const blocks: Block[] = [];
  for (const { title, trace, entry, notes, range } of others) {
    const telling = withNotes(yield* pausing(tellInParts(trace, entry.story)), notes);
    const lines = summaryOf({ trace, entry, words }, telling, clipped(trace, { ...wholeRun, ...range })).flatMap(
      ({ act, lines, outcome }) => [
        ...(act ? [act] : []),
        ...lines.filter(({ says, isKey }) => isKey || outcome.includes(says)),
      ],
    );
    if (lines.length === 0) continue;
    const rulesOff =
      trace.setup === run.trace.setup ? '' : rulesOffText({ portrait: entry.portrait, setup: trace.setup }, words);
    blocks.push({ type: 'list', lead: title, items: [...(rulesOff ? [rulesOff] : []), ...itemsOf(lines, words)] });
  }
  if (blocks.length > 0) yield* [heading(words('export.report.others')), ...blocks];
}

/** A long list loses its middle. Alarms are bold. */
function itemsOf(lines: readonly SummaryLine[], words: Words): readonly RichText[] {
  if (lines.length <= mostLines + 1)
    return lines.map(({ says, because, tone }) => [
      { text: sentencesText([says, because], words), isBold: tone === 'broken' },
    ]);
  return [
    ...itemsOf(lines.slice(0, mostLines / 2), words),
    words('export.report.moreLines', { count: lines.length - mostLines }),
    ...itemsOf(lines.slice(-mostLines / 2), words),
  ];
}
