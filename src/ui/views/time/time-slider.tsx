import type { AriaAttributes, JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace } from '../../../engine/runs/selectors';
import { endOf, instantOf } from '../../../engine/runs/timeline';
import { durationText } from '../../../engine/text/duration-text';
import { usePlayerStore, useThrottledPlayer } from '../../../state/player/use-player';
import type { TimeLayout } from './time-layout';
import { instantUnder, type TimeScale } from './time-scale';
import { useScrub } from './use-scrub';

interface TimeSliderProps {
  readonly scale: TimeScale;
  readonly layout: TimeLayout;
  /** Called when the user starts and stops dragging. */
  readonly hold: (isHeld: boolean) => void;
}

/** Takes the pointer on the whole time line. The page handles the arrow keys. */
export function TimeSlider({ scale, layout: { top, bottom, width }, hold }: TimeSliderProps): JSX.Element {
  const player = usePlayerStore();
  const role = useSliderRole('story.time.label');
  const scrub = useScrub((share) => player.getState().stopAt(instantUnder(scale, share * width)));
  return (
    <rect
      className="time-slider"
      {...{ y: top, width, height: bottom - top }}
      {...role}
      {...scrub}
      onPointerDownCapture={() => hold(true)}
      onLostPointerCapture={() => hold(false)}
    />
  );
}

/** The attributes of an element that stands for the playhead. */
export function useSliderRole(labelId: string): AriaAttributes & { readonly role: 'slider'; readonly tabIndex: 0 } {
  const t = useWords();
  const now = useThrottledPlayer((state) => instantOf(currentTrace(state), state.step));
  const end = useThrottledPlayer((state) => endOf(currentTrace(state)));
  return {
    role: 'slider',
    tabIndex: 0,
    'aria-label': t(labelId),
    'aria-valuemin': 0,
    'aria-valuemax': end,
    'aria-valuenow': now,
    'aria-valuetext': durationText(now),
  };
}
