import type { Translate } from '../../../engine/i18n/translator';
import { exchangeInParts } from '../../../engine/messages/exchange-in-parts';
import type { Exchange } from '../../../engine/messages/exchange-types';
import { rowsOf } from '../../../engine/messages/rows';
import { type Box, isOutcome, type MessageScene } from '../../../engine/messages/scene-types';
import type { StepRange } from '../../../engine/trace-formats/step-range';
import { inParts } from '../../hooks/in-parts';
import type { PrintedViewProps } from '../../layout/printed-view';
import { laneChoiceOf, shownLanes } from './lane-choice';

/** Reads the messages of a run up to the end of a range, while the page responds. */
export async function loadExchange(
  { trace, entry }: Pick<PrintedViewProps, 'trace' | 'entry'>,
  { to }: StepRange,
  signal: AbortSignal,
): Promise<Exchange> {
  const annotator = await entry.annotator?.();
  return inParts(exchangeInParts(trace, entry.portrait, annotator, to + 1), signal);
}

interface RowLook {
  readonly width: number;
  readonly isBlank: boolean;
  readonly t: Translate;
}

/** Room to write by hand. */
const blankWidth = 120;

/** The rows of a range, with the lanes and the switch that the view has. Empty if nothing happens, and null if too much does. */
export function messageRows(
  exchange: Exchange,
  { from, to }: StepRange,
  { width, isBlank, t }: RowLook,
): readonly MessageScene[] | null {
  const { setup } = exchange.trace;
  const choice = laneChoiceOf(setup);
  const options = {
    lanes: shownLanes(setup, choice),
    showsAll: choice.showsAll,
    t,
    labelWidth: isBlank ? blankWidth : undefined,
  };
  const rows = rowsOf(exchange, options, { from, to, width })?.filter(({ boxes }) => boxes.length > 0);
  if (rows === undefined) return null;
  return isBlank ? rows.map((row) => ({ ...row, boxes: row.boxes.map((box) => withoutAnswer(box, t)) })) : rows;
}

/** The drawing empties the boxes that have a family. But “learns x” is an answer too, and an empty fold would puzzle. */
function withoutAnswer(box: Box, t: Translate): Box {
  // All outcomes take the one look that is light enough to write on.
  if (isOutcome(box.kind)) return { ...box, kind: 'waiting', text: '', fullText: '' };
  const isRetry = box.kind === 'fold' && box.family !== null;
  return isRetry ? { ...box, family: null, text: t('export.blank.retries'), fullText: t('export.blank.retries') } : box;
}
