import { createElement } from 'react';
import type { Translate } from '../../../engine/i18n/translator';
import type { Exchange } from '../../../engine/messages/exchange-types';
import { mostRows } from '../../../engine/messages/rows';
import type { MessageScene } from '../../../engine/messages/scene-types';
import { escaped } from '../../../engine/text/markup';
import { chapterRanges } from '../../../engine/trace-formats/chapter-ranges';
import type { StepRange } from '../../../engine/trace-formats/step-range';
import { inParts } from '../../../ui/hooks/in-parts';
import { MessageFigure, MessageKey } from '../../../ui/views/messages/message-figure';
import { loadExchange, messageRows } from '../../../ui/views/messages/message-rows';
import type { Easel } from './easel';
import { printer } from './printed';
import type { StagePart } from './stage-svg';

export interface ChapterDiagram extends StepRange {
  /** Its heading and its rows. Empty if its lanes are. */
  readonly html: string;
}

interface DiagramInput extends StagePart {
  readonly range: StepRange;
  readonly t: Translate;
}

/** Labels have about 8 pt on A4. */
const rowWidth = 840;
/** Some thirty pages. */
const mostRowsInAll = 3 * mostRows;

/** The message diagram of each chapter in a range, for a handout. Null if they are too long. */
export async function chapterDiagrams(
  input: DiagramInput,
  easel: Easel,
  signal: AbortSignal,
): Promise<readonly ChapterDiagram[] | null> {
  return inParts(drawChapters(input, await loadExchange(input, input.range, signal), easel), signal);
}

function* drawChapters(
  { run, trace, entry, range, t }: DiagramInput,
  exchange: Exchange,
  easel: Easel,
): Generator<void, readonly ChapterDiagram[] | null> {
  const print = printer({ theme: 'white', t }, easel);
  const draw = (Drawing: typeof MessageFigure, rows: readonly MessageScene[]): string =>
    print(createElement(Drawing, { rows, families: entry.portrait.families, hasLabels: true }));
  const diagrams: ChapterDiagram[] = [];
  let count = 0;
  for (const { title, ...chapter } of chapterRanges(run, trace)) {
    const steps = { from: Math.max(range.from, chapter.from), to: Math.min(range.to, chapter.to) };
    if (steps.from > steps.to) continue;
    const rows = messageRows(exchange, steps, { width: rowWidth, isBlank: false, t });
    if (rows === null || count + rows.length > mostRowsInAll) return null;
    count += rows.length;
    const heading = title === null ? '' : `<h2 class="chapter">${escaped(t(title))}</h2>\n`;
    // Each row is a picture of its own, so that a page can end between two.
    const pictures = [...rows.map((row) => draw(MessageFigure, [row])), draw(MessageKey, rows)];
    diagrams.push({ ...steps, html: rows.length > 0 ? `${heading}<figure>${pictures.join('')}</figure>\n` : '' });
    yield;
  }
  return diagrams;
}
