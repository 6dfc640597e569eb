import type { Translate } from '../../../../../engine/i18n/translator';
import { shortZxid, type Zxid } from '../../../model/zxid';
import { namesText } from '../names-text';
import type { CatchUp, LearnerRow } from './catch-up';
import type { Zone } from './zxid-axis';

const rangeText = (zxids: readonly Zxid[]): string =>
  zxids
    .filter((_, i) => i === 0 || i === zxids.length - 1)
    .map(shortZxid)
    .join(zxids.length > 2 ? '–' : ', ');

/** What the leader tells a learner to do. With a rule off, the learner might not do it. */
export function outcomeText(t: Translate, { mode, sent, dropped }: LearnerRow): string {
  if (mode === null) return t('inside-catch-up.waits');
  if (mode === 'SNAP') return t('inside-catch-up.tree');
  const values = { sent: rangeText(sent), dropped: rangeText(dropped) };
  if (dropped.length > 0) return t(sent.length > 0 ? 'inside-catch-up.dropsAndGets' : 'inside-catch-up.drops', values);
  return t(sent.length > 0 ? 'inside-catch-up.gets' : 'inside-catch-up.nothing', values);
}

export const reasonText = (t: Translate, { reason, zxid }: LearnerRow): string =>
  reason === null ? '' : t(`inside-catch-up.reason.${reason}`, { zxid: shortZxid(zxid) });

export const zoneText = (t: Translate, { committedLog }: CatchUp, zone: Zone): string =>
  t(`inside-catch-up.zone.${zone}`, { count: committedLog.length });

export const timeText = (t: Translate, { leader, decidedAt }: CatchUp): string =>
  decidedAt === null
    ? t('inside-catch-up.undecided', { leader })
    : t('inside-catch-up.decided', { leader, time: (decidedAt / 1e6).toFixed(2) });

/** Names the servers that have no row, and says why. */
export const leftOutText = (t: Translate, { earlier, unreported }: CatchUp, hidden: readonly string[]): string =>
  Object.entries({ hidden, earlier, unreported })
    .filter(([, names]) => names.length > 0)
    .map(([why, names]) => t(`inside-catch-up.without.${why}`, { names: namesText(names, 3) }))
    .join(' ');

export function descriptionOf(t: Translate, data: CatchUp): string {
  const rows = data.rows.map((row) =>
    [
      row.names.join(),
      t(`inside-catch-up.status.${row.status}`),
      shortZxid(row.zxid),
      row.mode,
      outcomeText(t, row),
      reasonText(t, row),
    ]
      .filter(Boolean)
      .join(', '),
  );
  const bounds = `min ${shortZxid(data.min)}, max ${shortZxid(data.max)}`;
  return [timeText(t, data), zoneText(t, data, 'window'), bounds, ...rows, leftOutText(t, data, [])].join('. ');
}
