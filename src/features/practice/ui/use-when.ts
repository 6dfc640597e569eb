import { calendarAt } from './calendar-at';
import { useSpeech, useStudy } from './use-study';

/** Says how far away a day of the calendar is: “in 3 days”, “yesterday”. */
export function useWhen(): (day: number) => string {
  const { today } = calendarAt(useStudy().now());
  const format = new Intl.RelativeTimeFormat(useSpeech().language, { numeric: 'auto' });
  return (day) => format.format(day - today, 'day');
}
