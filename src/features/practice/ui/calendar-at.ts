import type { Calendar } from '../model/calendar';
import { day } from '../model/progress';

/** The calendar of this device. Each time has the offset from UTC that the clocks had then. */
export function calendarAt(now: number): Calendar {
  const dayOf = (at: number): number => Math.floor((at - 60_000 * new Date(at).getTimezoneOffset()) / day);
  return { today: dayOf(now), dayOf };
}

/** The date of a day of the calendar, such as “Jan 14”. */
export const dateText = (calendarDay: number, language: string, more: Intl.DateTimeFormatOptions = {}): string =>
  new Date(calendarDay * day).toLocaleDateString(language, {
    month: 'short',
    day: 'numeric',
    timeZone: 'UTC',
    ...more,
  });
