import type { JSX, MouseEvent } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { setViewFull, useIsViewFull } from '../../state/page/full-view';
import { Sign } from './time/time-buttons';

const corners = {
  outwards: 'M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5',
  inwards: 'M4 9h5V4M15 4v5h5M20 15h-5v5M9 20v-5H4',
};

/** A click does not take the focus, so the arrow keys still move through the run. */
export const keepFocus = (event: MouseEvent): void => event.preventDefault();

/** Lets the view fill the screen, or brings the stage back. */
export function FillButton(): JSX.Element {
  const t = useWords();
  const isFull = useIsViewFull();
  return (
    <button
      type="button"
      className="band-handle"
      aria-label={t('story.fillScreen')}
      title={t('story.fillScreen')}
      aria-pressed={isFull}
      aria-keyshortcuts="f"
      data-testid="fill-screen"
      onMouseDown={keepFocus}
      onClick={() => setViewFull(!isFull)}
    >
      <Sign outline={corners[isFull ? 'inwards' : 'outwards']} />
    </button>
  );
}
