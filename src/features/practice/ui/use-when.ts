import { day } from '../model/progress';
import { useSpeech, useStudy } from './use-study';

const hour = day / 24;

/** Says how far away a time is: “in 9 hours”, “yesterday”. */
export function useWhen(): (at: number) => string {
  const now = useStudy().now();
  const format = new Intl.RelativeTimeFormat(useSpeech().language, { numeric: 'auto' });
  return (at) => format.format(...distanceOf(at, now));
}

/** Days are those of the user's calendar: at 23:00, a time 26 hours ahead is the day after tomorrow. */
export function distanceOf(at: number, now: number): readonly [number, Intl.RelativeTimeFormatUnit] {
  const ahead = at - now;
  if (ahead <= 0 || ahead >= day - hour) return [Math.round((midnightOf(at) - midnightOf(now)) / day), 'day'];
  return ahead < hour ? [Math.ceil(ahead / 60_000), 'minute'] : [Math.round(ahead / hour), 'hour'];
}

const midnightOf = (time: number): number => new Date(time).setHours(0, 0, 0, 0);
