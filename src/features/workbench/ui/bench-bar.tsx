import { type JSX, useRef } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { instant } from '../../../engine/kernel/ids';
import { currentTrace } from '../../../engine/runs/selectors';
import { useOpenDialog } from '../../../state/page/use-page';
import { usePlayer, usePlayerStore, useThrottledPlayer } from '../../../state/player/use-player';
import { HandSwitch } from '../../../ui/actions/by-hand/hand-switch';
import { Speed } from '../../../ui/band/speed';
import { Button } from '../../../ui/controls';
import { timeText } from '../../../ui/panels/time-text';
import { BranchChip } from '../../../ui/views/time/branch-chip';
import { outlines, PlayButton, Sign } from '../../../ui/views/time/time-buttons';
import { usePlayhead } from '../../../ui/views/time/use-playhead';

/** One event back or forward, play, and the exact time. */
export function BenchBar(): JSX.Element {
  const t = useWords();
  const step = useThrottledPlayer((state) => state.step);
  const steps = useThrottledPlayer((state) => currentTrace(state).steps.length);
  const player = usePlayerStore();
  const button = (action: 'stepBack' | 'stepForward', outline: string): JSX.Element => (
    <button
      type="button"
      data-testid={action}
      aria-label={t(`workbench.${action}`)}
      title={t(`workbench.${action}`)}
      onClick={() => player.getState()[action]()}
    >
      <Sign outline={outline} />
    </button>
  );
  return (
    <>
      <div className="time-buttons">
        {button('stepBack', outlines.previousScene)}
        <PlayButton />
        {button('stepForward', outlines.nextScene)}
      </div>
      <Speed />
      <HandSwitch />
      <div className="bench-position">
        <BenchTime />
        <span data-testid="step-count">{t('workbench.position', { step: step + 1, steps })}</span>
      </div>
      <BranchChip />
    </>
  );
}

export function StopsButton(): JSX.Element {
  const t = useWords();
  const count = usePlayer((state) => state.breakpoints.filter(({ isOn }) => isOn).length);
  const openDialog = useOpenDialog();
  return (
    <Button kind="quiet" data-testid="stops" onClick={() => openDialog('stops')}>
      {t('workbench.stops', { count })}
    </Button>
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
