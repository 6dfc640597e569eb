import { useEffect, useEffectEvent, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { usePlayer } from '../../../../state/player/use-player';
import type { Console } from './use-console';

/** A tutorial has some dozens of short lines. */
export const pasteLimits = { lines: 1000, characters: 500_000 };

/** Returns a function that runs a text line by line, as a terminal does. It says whether it has taken the text. */
export function usePaste({ enterPasted, refuse }: Pick<Console, 'enterPasted' | 'refuse'>): (text: string) => boolean {
  const t = useWords();
  const [waiting, setWaiting] = useState<readonly string[]>([]);
  const isBusy = usePlayer((state) => state.running !== null);
  const enterFirst = useEffectEvent(() => {
    enterPasted(waiting[0] ?? '');
    setWaiting((lines) => lines.slice(1));
  });
  useEffect(() => {
    if (waiting.length === 0 || isBusy) return;
    // One line in each task, so that the page stays usable. Closing the console drops the rest.
    const timer = setTimeout(enterFirst);
    return () => clearTimeout(timer);
  }, [waiting, isBusy]);
  return (text) => {
    const lines =
      text.length > pasteLimits.characters ? null : text.split(/[\r\n]/).filter((line) => line.trim() !== '');
    const fits = lines !== null && waiting.length + lines.length <= pasteLimits.lines;
    if (fits) setWaiting((before) => [...before, ...lines]);
    else refuse(t('zookeeper.service.panel.console.tooLong', pasteLimits));
    return fits;
  };
}
