import type { Translate } from '../../../../../engine/i18n/translator';
import { textWidth } from '../../../../../engine/text/text-width';
import { namesText } from '../../../../zookeeper/panels/inside/names-text';
import type { SessionRow } from './sessions';
import type { Bucket } from './time-axis';

/** It rounds down. Otherwise a deadline just before a tick would look like one at that tick, which has another bucket. */
export const seconds = (milliseconds: number): string => `${Math.floor(milliseconds / 10) / 100} s`;

/** The first text that fits, or none. */
export const fitting = (texts: readonly string[], room: number, size: number): string =>
  texts.find((text) => textWidth(text, size, true) <= room) ?? '';

export const sumText = (t: Translate, { heardAt, timeout, isInherited }: SessionRow): string =>
  t(isInherited ? 'inside-sessions.inherited' : 'inside-sessions.heard', {
    time: seconds(heardAt),
    timeout: seconds(timeout),
  });

/** What is special about a session, or the empty text. */
export function remarkText(t: Translate, { state, heardBy, fault, isLocal, server, client }: SessionRow): string {
  if (state !== 'open') return t(`inside-sessions.remark.${state}`, { client });
  if (heardBy !== null) return t('inside-sessions.heardBy', { server: heardBy });
  if (fault !== null) return t(`inside-sessions.fault.${fault}`, { client });
  return isLocal ? t('inside-sessions.local', { server }) : '';
}

/** A bucket is overdue if its server is paused. */
export function fateText(t: Translate, { rows }: Bucket, now: number): string {
  if (rows.every(({ state }) => state === 'expired')) return t('inside-sessions.state.expired');
  if (rows.every(({ state }) => state !== 'open')) return t('inside-sessions.state.closing');
  const time = Math.min(...rows.filter(({ state }) => state === 'open').map(({ firesAt }) => firesAt));
  return time > now
    ? t('inside-sessions.expiresIn', { time: `${((time - now) / 1000).toFixed(1)} s` })
    : t('inside-sessions.due');
}

export const bucketText = (t: Translate, bucket: Bucket, now: number): string =>
  t('inside-sessions.bucketOf', {
    time: seconds(bucket.time),
    clients: clientsText(bucket.rows),
    fate: fateText(t, bucket, now),
  });

export const clientsText = (rows: readonly SessionRow[]): string =>
  namesText(
    rows.map(({ client }) => client),
    3,
  );
