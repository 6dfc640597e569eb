import { type JSX, type PropsWithChildren, useLayoutEffect, useRef } from 'react';
import { textWidth } from '../../engine/text/text-width';
import { isUsersTurn } from '../../state/player/run/by-hand';
import { shownInvitation } from '../../state/player/story/played-run';
import { summaryOf } from '../../state/player/story/summary';
import { usePlayer } from '../../state/player/use-player';
import { useIsOver, useStoryMeasures } from '../layout/use-story';
import { useAsked } from './asking';
import { useOnwardWidth } from './onward';
import { useWholeLines } from './use-whole-lines';
import './run-end.css';

/** Whether the run rests at its end. */
export function useIsAtRest(): boolean {
  const isBusy = usePlayer((state) => state.isPlaying || isUsersTurn(state));
  return useIsOver() && !isBusy;
}

/** The last claim need not answer the question of a run, but its summary does. It is empty before the end, in a changed run, and below an invitation. */
export function useSummary(): string {
  const isAtRest = useIsAtRest();
  return usePlayer((state) => (isAtRest && shownInvitation(state) === null ? summaryOf(state) : ''));
}

/** Lines break between words, so they are not quite full. */
const slack = 1.04;

/** The room for the summary in ems, with its links unless a corner has those. Undefined while the page shows none. */
export function useSummaryWidth(hasLinks: boolean): number | undefined {
  const summary = useSummary();
  const links = useOnwardWidth(summary !== '' && hasLinks, true);
  const isAsked = useAsked() !== null;
  return summary === '' || isAsked ? undefined : Math.ceil(slack * textWidth(summary, 1) + links);
}

/** The end of a run: its summary, and behind it the way onward. */
export function RunEnd({ summary, children }: PropsWithChildren<{ readonly summary: string }>): JSX.Element {
  const { width, kind, sky } = useStoryMeasures();
  const box = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the room changes with the measures
  useLayoutEffect(() => {
    const room = box.current;
    if (room === null) return;
    const shrink = (): void => shrinkInto(room);
    shrink();
    void document.fonts.ready.then(shrink);
    const observer = new MutationObserver(shrink);
    // On a phone it shares its room with the links, and the one to the lesson loads later.
    observer.observe(room.parentElement ?? room, { childList: true, characterData: true, subtree: true });
    return () => observer.disconnect();
  }, [width, kind, sky.top]);
  useWholeLines(box);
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
