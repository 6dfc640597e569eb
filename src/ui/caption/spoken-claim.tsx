import { type JSX, useEffect, useState } from 'react';
import { readingSeconds } from '../../state/player/story/told-run';
import { usePlayer } from '../../state/player/use-player';

/** The last text for the screen reader, and when it has read it. */
export interface Spoken {
  readonly text: string;
  readonly untilMs: number;
}

/** Reads each new claim aloud. While the run plays, it skips claims that come before the last one has been read. */
export function SpokenClaim({ text }: { readonly text: string }): JSX.Element {
  const isPlaying = usePlayer((state) => state.isPlaying);
  const [spoken, speak] = useState<Spoken>({ text: '', untilMs: 0 });
  // Screen readers read only what changes after the element has appeared.
  useEffect(() => speak((before) => nextSpoken(before, text, isPlaying, performance.now())), [text, isPlaying]);
  return (
    <p className="visually-hidden" aria-live="polite">
      {spoken.text}
    </p>
  );
}

export function nextSpoken(before: Spoken, text: string, isPlaying: boolean, nowMs: number): Spoken {
  if (text === before.text || (isPlaying && nowMs < before.untilMs)) return before;
  return { text, untilMs: nowMs + 1000 * readingSeconds(text) };
}
