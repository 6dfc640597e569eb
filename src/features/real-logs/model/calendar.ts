// Times are milliseconds since 1970 in UTC. Years begin in March here, so that a leap day is the last day of its year.

const dayMs = 86_400_000;
const marchFirstOf = (year: number): number =>
  365 * year + Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400) - 719_468;
const daysBefore = (monthFromMarch: number): number => Math.floor((153 * monthFromMarch + 2) / 5);

/** The beginning of a day. Months and days count from 1. */
export const midnightOf = (year: number, month: number, day: number): number =>
  (marchFirstOf(month < 3 ? year - 1 : year) + daysBefore((month + 9) % 12) + day - 1) * dayMs;

/** Such as `2026-12-30T09:41:02.120Z`. */
export function isoText(ms: number): string {
  const days = Math.floor(ms / dayMs);
  let year = 1971 + Math.floor(days / 365.2425);
  while (marchFirstOf(year) > days) year--;
  const dayOfYear = days - marchFirstOf(year);
  const month = Math.floor((5 * dayOfYear + 2) / 153);
  const date = [month > 9 ? year + 1 : year, ((month + 2) % 12) + 1, dayOfYear - daysBefore(month) + 1];
  const rest = Math.floor(ms - days * dayMs);
  const time = [rest / 3_600_000, (rest / 60_000) % 60, (rest / 1000) % 60];
  const twoDigits = (part: number): string => String(Math.floor(part)).padStart(2, '0');
  return `${date.map(twoDigits).join('-')}T${time.map(twoDigits).join(':')}.${String(rest % 1000).padStart(3, '0')}Z`;
}

/** Such as `09:41:02`. */
export const timeOfDay = (ms: number): string => isoText(ms).slice(11, 19);

/** Such as `2026-12-30 09:41:02.120`. */
export const dateAndTime = (ms: number): string => isoText(ms).slice(0, -1).replace('T', ' ');
