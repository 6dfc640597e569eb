import { type JSX, useEffect, useState } from 'react';
import { readingSeconds } from '../../engine/narration/reading-time';
import type { PlayerState } from '../../state/player/contract';
import { usePlayer } from '../../state/player/use-player';
import { LiveText } from '../controls/live-text';

interface SpokenClaimProps {
  readonly text: string;
  readonly reason?: string;
  readonly lang?: string | undefined;
}

/** What the page shows. `undoable` changes with each act of the user, and with each new run. */
type Shown = Required<Omit<SpokenClaimProps, 'lang'>> & Pick<PlayerState, 'isPlaying' | 'undoable'>;

/** The last claim for the screen reader, and when it has read it. */
interface Spoken extends Shown {
  readonly untilMs: number;
}

/** Reads each new claim aloud, in a pause with its reason. While the run plays, the newest waits until the last has been read. */
export function SpokenClaim({ text, reason = '', lang }: SpokenClaimProps): JSX.Element {
  const isPlaying = usePlayer((state) => state.isPlaying);
  const undoable = usePlayer((state) => state.undoable);
  const [spoken, speak] = useState<Spoken | null>(null);
  useEffect(() => {
    const shown = { text, reason: isPlaying ? '' : reason, isPlaying, undoable };
    const delay = speechDelay(spoken, shown, performance.now());
    if (delay === null) return;
    const say = (): void => speak({ ...shown, untilMs: performance.now() + 1000 * readingSeconds(text) });
    if (delay === 0) return say();
    const timer = setTimeout(say, delay);
    return () => clearTimeout(timer);
  }, [spoken, text, reason, isPlaying, undoable]);
  return <LiveText lang={lang} text={spoken === null ? '' : `${spoken.text} ${spoken.reason}`.trim()} />;
}

/** In milliseconds. Null if there is nothing new to say. The result of the user's own act never waits. */
export function speechDelay(before: Spoken | null, shown: Shown, nowMs: number): number | null {
  if (before === null) return 0;
  if (shown.text === before.text && (shown.reason === '' || shown.reason === before.reason)) return null;
  return shown.isPlaying && shown.undoable === before.undoable ? Math.max(0, before.untilMs - nowMs) : 0;
}
