import { type JSX, useRef } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { instant } from '../../../engine/kernel/ids';
import { currentTrace } from '../../../engine/runs/selectors';
import { useOpenDialog } from '../../../state/page/use-page';
import { useCalmPlayer, usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { Select } from '../../../ui/controls';
import { timeText } from '../../../ui/panels/time-text';
import { BranchChip } from '../../../ui/story/time/branch-chip';
import { outlines, Sign } from '../../../ui/story/time/time-buttons';
import { usePlayhead } from '../../../ui/story/time/use-playhead';

const speeds = [0.25, 0.5, 1, 2, 4, 8, 16];

/** One event back or forward, play, and the exact time. */
export function BenchBar(): JSX.Element {
  const t = useWords();
  const step = useCalmPlayer((state) => state.step);
  const steps = useCalmPlayer((state) => currentTrace(state).steps.length);
  const speed = usePlayer((state) => state.speed);
  const count = usePlayer((state) => state.breakpoints.filter(({ isOn }) => isOn).length);
  const playOrPause = usePlayer((state) => (state.isPlaying ? 'pause' : 'play'));
  const player = usePlayerStore();
  const openDialog = useOpenDialog();
  const button = (action: 'stepBack' | 'togglePlay' | 'stepForward', outline: string, sign: string = action) => (
    <button
      type="button"
      data-testid={action === 'togglePlay' ? 'play' : action}
      data-sign={sign}
      aria-label={t(`workbench.${sign}`)}
      title={t(`workbench.${sign}`)}
      onClick={() => player.getState()[action]()}
    >
      <Sign outline={outline} />
    </button>
  );
  return (
    <div className="bench-bar">
      {button('stepBack', outlines.previousScene)}
      {button('togglePlay', outlines[playOrPause], playOrPause)}
      {button('stepForward', outlines.nextScene)}
      <BenchTime />
      <span data-testid="step-count">{t('workbench.position', { step: step + 1, steps })}</span>
      <Select
        aria-label={t('workbench.speed')}
        data-testid="speed"
        value={speed}
        values={speeds}
        say={(value) => `${value}×`}
        choose={(value) => player.getState().setSpeed(value)}
      />
      <button type="button" data-testid="stops" onClick={() => openDialog('stops')}>
        {t('workbench.stops', { count })}
      </button>
      <BranchChip />
    </div>
  );
}

/** The playhead in milliseconds. It changes with every frame, so the text is updated without React. */
function BenchTime(): JSX.Element {
  const digits = useRef<HTMLSpanElement>(null);
  usePlayhead((when) => {
    // A new text node would make the browser test every `:has` rule again.
    const text = digits.current?.firstChild;
    const value = timeText(instant(Math.round(when)));
    if (text && text.nodeValue !== value) text.nodeValue = value;
  });
  return (
    <span className="bench-clock">
      <span ref={digits} data-testid="time">
        0
      </span>{' '}
      ms
    </span>
  );
}
