import type { Translate } from '../i18n/translator';
import type { StepIndex } from '../kernel/ids';
import { boxText, measured } from './box-text';
import type { Send } from './exchange-types';
import { addBox, type Fold, rightOf, type Sheet, type Track } from './sheet';

/** A fold reserves the room for this number, because it cannot grow later. A longer one takes some of the padding. */
const reservedCount = 9999;

export const foldText = (label: string | null, count: number, t: Translate): string =>
  label === null
    ? t('exchange.heartbeats', { count: String(count) })
    : t('exchange.retries', { label, count: String(count) });

/** Counts a send in a fold. Heartbeats count as messages, with their answers on the lane of who asks. Retries count as rounds. */
export function foldSend(sheet: Sheet, track: Track, send: Send): void {
  const receivers = send.messages.map(({ to }) => to).filter((to) => sheet.tracks.has(to));
  if (send.folded === 'retry') {
    const fold = openFold(sheet, track, send);
    const { countsByReceiver, counts, box } = fold;
    for (const to of receivers) countsByReceiver.set(to, (countsByReceiver.get(to) ?? 0) + 1);
    counts.push({ step: send.step, count: Math.max(...countsByReceiver.values()) });
    sheet.origins.set(send, { x: rightOf(box), box, fold: null });
    return;
  }
  const asked = send.answers ?? send;
  const asker = sheet.tracks.get(asked.from);
  const owner = asker?.lives.at(-1)?.life === 'up' ? asker : track;
  const fold = sheet.origins.get(asked)?.fold ?? openFold(sheet, owner, send);
  addToFold(fold, send.step, receivers.length);
  sheet.origins.set(send, { x: Math.max(sheet.x, track.free), box: null, fold });
}

export function addToFold({ counts }: Fold, step: StepIndex, amount: number): void {
  counts.push({ step, count: (counts.at(-1)?.count ?? 0) + amount });
}

function openFold(sheet: Sheet, track: Track, send: Send): Fold {
  const isRetry = send.folded === 'retry';
  const wording = isRetry ? send.wording : '';
  const open = track.folds.get(wording);
  if (open) return open;
  const { t } = sheet.options;
  const label = isRetry ? boxText(send.label, t).text : null;
  const counts: Fold['counts'] = [];
  const words = measured(foldText(label, reservedCount, t));
  const box = addBox(sheet, track, {
    kind: 'fold',
    step: send.step,
    words,
    folded: { label, counts },
    ...(isRetry && { send }),
  });
  const fold: Fold = { box, label, counts, countsByReceiver: new Map() };
  track.folds.set(wording, fold);
  return fold;
}
