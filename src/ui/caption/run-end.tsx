import { type JSX, type PropsWithChildren, useLayoutEffect, useRef } from 'react';
import { isChanged } from '../../state/player/branches';
import { headingIn } from '../../state/player/heading';
import { usePlayer } from '../../state/player/use-player';
import { useStoryMeasures } from '../use-story';
import './run-end.css';

/** The last claim need not answer the question of a run, but its summary does. It says nothing about a changed run. */
export const useSummary = (): string =>
  usePlayer((state) => (isChanged(state) ? '' : headingIn(state.scenario, state.language).summary));

/** The line below the cards at the end of a run: its summary, and behind it the way onward. */
export function RunEnd({ summary, children }: PropsWithChildren<{ readonly summary: string }>): JSX.Element {
  const { width, kind } = useStoryMeasures();
  const box = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the room changes with the measures
  useLayoutEffect(() => {
    const room = box.current;
    if (room === null) return;
    const shrink = (): void => shrinkInto(room);
    shrink();
    void document.fonts.ready.then(shrink);
    const observer = new MutationObserver(shrink);
    observer.observe(room, { childList: true, characterData: true, subtree: true });
    return () => observer.disconnect();
  }, [width, kind]);
  return (
    <div ref={box} className="story-end" data-testid="over">
      <div>
        <p className="story-summary">{summary}</p>
        {children}
      </div>
    </div>
  );
}

const fits = [1, 0.94, 0.88, 0.82, 0.76, 0.7];

/** Chooses the largest size at which the text fits. The summary of a user's file can have any length, and then it scrolls. */
function shrinkInto(room: HTMLElement): void {
  const doesFit = fits.some((fit) => {
    room.style.setProperty('--fit', String(fit));
    return (room.firstElementChild?.clientHeight ?? 0) <= room.clientHeight + 1;
  });
  room.style.overflow = doesFit ? '' : 'auto';
}
