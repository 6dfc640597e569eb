import { type JSX, type MouseEvent, useEffect, useRef } from 'react';
import { type Claim, isWhatIf } from '../../engine/contract/story';
import { useWords } from '../../engine/i18n/use-words';
import type { Instant } from '../../engine/kernel/ids';
import { setCrashPanelOpen } from '../../state/page/crash-panel';
import { tryOut } from '../../state/player/acts/try-out';
import type { PlayerStore } from '../../state/player/contract';
import { usePlayerStore } from '../../state/player/use-player';
import { Chevron } from '../controls/chevron';
import { ask } from './asking';

type Next = NonNullable<Claim['next']>;

/** A question, and the moment of the run at which it appeared. */
interface Asking {
  readonly next: Next;
  readonly at: Instant;
}

/** A what-if makes a branch and plays it, another question is answered. */
export function pursue(player: PlayerStore, next: Next): void {
  if (!isWhatIf(next)) return ask(player, next);
  if (next.point === undefined) return tryOut(player, next);
  setCrashPanelOpen(true);
  void player.getState().playPoint(next.point);
}

/** One question that follows from the claim. */
export function NextQuestion({ next }: { readonly next: Next }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const text = t(isWhatIf(next) ? next.asks : next.asked);
  const shown = useRef<Shown<Asking>>({ now: null, before: null, sinceMs: 0 });
  // biome-ignore lint/correctness/useExhaustiveDependencies: for the reader, a question is its text
  useEffect(() => {
    const now = { next, at: player.getState().playhead };
    shown.current = { now, before: shown.current.now, sinceMs: performance.now() };
  }, [text]);
  const goOn = ({ timeStamp }: MouseEvent): void => {
    const { isPlaying, seek } = player.getState();
    const read = isPlaying ? readAt(shown.current, timeStamp) : shown.current.now;
    if (read === null) return;
    if (read !== shown.current.now) seek(read.at);
    pursue(player, read.next);
  };
  return <RowButton text={text} name="next-question" onClick={goOn} />;
}

/** What a button says, what it said before, and when that changed. */
interface Shown<T> {
  readonly now: T | null;
  readonly before: T | null;
  readonly sinceMs: number;
}

/** Nobody reads a question and clicks it in less time. */
const reactionMs = 700;

/** What a click means. While the run plays, the text can change under the pointer. A first question has replaced no other. */
export const readAt = <T,>({ now, before, sinceMs }: Shown<T>, clickedMs: number): T | null =>
  clickedMs - sinceMs < reactionMs ? (before ?? now) : now;

interface RowButtonProps {
  readonly text: string;
  readonly name: string;
  /** A quiet link has one line, and its end gives way. */
  readonly isQuiet?: boolean;
  readonly onClick: (event: MouseEvent) => void;
}

/** A link that leads on from the sentences. */
export const RowButton = ({ text, name, isQuiet, onClick }: RowButtonProps): JSX.Element => (
  <button type="button" className="story-next" data-testid={name} onClick={onClick}>
    {isQuiet ? <span>{text}</span> : text}
    <Chevron />
  </button>
);
