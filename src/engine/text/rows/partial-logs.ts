import { textOf } from '../line-tokens';
import type { Parts } from './line-parts';

const standsForLog =
  /\b(?:same|ditto|like|identical|equals?|copy|unknown|not shown|up.to.date|in sync)\b|同|一[样致]|未知/i;
const standsForStart = /\b(?:snapshot|compacted)|快照/i;
const addsEntries =
  /[\d\])][ (,|+]{1,4}(?:(?:and )?then|plus|followed by|uncommitted|pending|未提交|然后|还有)[ :=[(]{0,4}\d/i;
const erasesLog = /\b(?:wiped|disk (?:is )?lost|lost (?:its )?disk)\b|磁盘(?:损坏|丢失)|清空/i;

/** Whether a remark has a part of the log, as in `S2: (same as S1)`, or takes it back. */
export function hasLogInWords({ tokens, comment, remarks, body, isDown }: Parts): boolean {
  if (body.length === 0) return !isDown && standsForLog.test([...remarks, textOf(comment)].join(' '));
  const text = textOf(tokens);
  return (
    remarks.some((remark) => standsForStart.test(remark)) ||
    addsEntries.test(text) ||
    (erasesLog.test(text) && /[1-9]/.test(textOf(body)))
  );
}

/** A row without a name below numbered servers, of which none is missing. It can be the rest of a long log. */
export function continuationIn(rows: readonly Parts[]): Parts | undefined {
  const isNameless = ({ name, id, words }: Parts): boolean => name === null && id === null && words.length === 0;
  const named = rows.filter((row) => !isNameless(row));
  const areComplete =
    named.length > 1 && named[0] === rows[0] && named.every(({ id }) => id !== null && id <= named.length);
  return areComplete ? rows.find(isNameless) : undefined;
}
