import { createContext, type JSX, type ReactNode, use, useRef } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { isByHand } from '../../../../engine/kernel/by-hand';
import { instant } from '../../../../engine/kernel/ids';
import { shownStart } from '../../../../engine/lessons/shown-start';
import type { Stretch } from '../../../../engine/lessons/staging';
import { currentTrace } from '../../../../engine/runs/selectors';
import { endOf } from '../../../../engine/runs/timeline';
import { instantAt, secondAt } from '../../../../engine/story/reading';
import { isMoving } from '../../../../state/player/playback/is-moving';
import { isByHandNow } from '../../../../state/player/run/by-hand';
import { usePlayer, usePlayerStore } from '../../../../state/player/use-player';
import { HandSwitch } from '../../../../ui/actions/by-hand/hand-switch';
import { Button } from '../../../../ui/controls';
import { returnsFocus } from '../../../../ui/controls/return-focus';
import { useToldRun } from '../../../../ui/layout/use-story';
import { outlines, Sign } from '../../../../ui/views/time/time-buttons';
import { usePlayhead } from '../../../../ui/views/time/use-playhead';
import { progressIn, toggleStretch } from './stretch-player';

interface StretchControlsProps {
  readonly stretch: Stretch;
  /** Whether playing at the end of the stretch goes on, instead of repeating it. */
  readonly isOpen: boolean;
  /** What the user clicks to act, if the picture takes acts. */
  readonly target: 'card' | 'name' | null;
  /** More buttons. */
  readonly children?: ReactNode;
  reset(): void;
}

/** The id of the text on the button that takes the user's acts back. */
export const ResetLabel = createContext('course.lesson.back');

const notches = 100;

/** Plays the stretch again, moves through it, and returns to it after an act. */
export function StretchControls({ stretch, isOpen, target, reset, children }: StretchControlsProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const { reading } = useToldRun();
  const isPlaying = usePlayer(isMoving);
  const isDriven = usePlayer(isByHandNow);
  const progress = usePlayer((state) => progressIn(stretch, state));
  const end = usePlayer((state) => (progress === 'own' ? endOf(currentTrace(state)) : stretch.to));
  const first = secondAt(reading, Math.min(shownStart(stretch), end));
  const length = secondAt(reading, end) - first;
  const slider = useRef<HTMLInputElement>(null);
  usePlayhead((when) => {
    const share = length > 0 && when < end ? (secondAt(reading, when) - first) / length : 1;
    if (slider.current !== null) slider.current.valueAsNumber = share * notches;
  });
  const moveTo = (notch: number): void =>
    player
      .getState()
      .stopAt(notch >= notches ? end : instant(Math.round(instantAt(reading, first + (length * notch) / notches))));
  const action = isPlaying ? 'pause' : 'play';
  return (
    <div className="stop-controls">
      <button
        type="button"
        data-testid="stop-play"
        aria-label={t(`story.time.${action}`)}
        disabled={length <= 0 && !isOpen}
        onClick={() => toggleStretch(player, stretch, isOpen)}
      >
        <Sign outline={outlines[action]} />
      </button>
      <input
        ref={slider}
        type="range"
        max={notches}
        disabled={length <= 0}
        aria-label={t('story.time.label')}
        onInput={({ currentTarget }) => moveTo(currentTarget.valueAsNumber)}
      />
      {target === 'card' && (isDriven || isByHand(stretch.trace.head.world)) && <HandSwitch />}
      {progress === 'own' ? (
        <Button ref={returnsFocus} kind="primary" data-testid="stop-reset" onClick={reset}>
          {t(isOpen ? 'study.again' : use(ResetLabel))}
        </Button>
      ) : (
        <small>{target && t(`course.lesson.live.${target}`)}</small>
      )}
      {children}
    </div>
  );
}
