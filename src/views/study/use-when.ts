import { day } from '../../study/progress';
import { useSpeech, useStudy } from './use-study';

const hour = day / 24;

/** Says how far away a time is: “in 9 hours”, “yesterday”. */
export function useWhen(): (at: number) => string {
  const now = useStudy().now();
  const format = new Intl.RelativeTimeFormat(useSpeech().language, { numeric: 'auto' });
  return (at) => {
    const ahead = at - now;
    if (ahead <= 0 || ahead >= day - hour) return format.format(Math.round(ahead / day), 'day');
    return ahead < hour
      ? format.format(Math.ceil(ahead / 60_000), 'minute')
      : format.format(Math.round(ahead / hour), 'hour');
  };
}
