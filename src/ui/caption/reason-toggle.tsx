import { type JSX, useState } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { Chevron } from '../controls/chevron';

/** Lies over a headline whose reason has no room. A tap shows the reason and the suggestions, above the parts that follow. */
export function ReasonToggle(): JSX.Element {
  const t = useWords();
  const [isOpen, setOpen] = useState(false);
  return (
    <button
      type="button"
      className="reason-toggle"
      aria-label={t('story.showReason')}
      aria-expanded={isOpen}
      data-testid="reason-toggle"
      onClick={() => setOpen(!isOpen)}
    >
      <Chevron />
    </button>
  );
}
