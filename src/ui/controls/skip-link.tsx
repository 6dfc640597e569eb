import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';

interface SkipLinkProps {
  readonly textId: string;
  /** Selectors. The first one whose element can take the focus gets it. */
  readonly to: readonly string[];
}

/** Moves the focus, and shows only while it has it. It is a button, because the hash of the address belongs to the routes. */
export function SkipLink({ textId, to }: SkipLinkProps): JSX.Element {
  const t = useWords();
  return (
    <button type="button" className="visually-hidden skip-link" onClick={() => to.some(focus)}>
      {t(textId)}
    </button>
  );
}

/** Leads past the header of a run. Not every run has the four buttons. */
export const SkipToRun = (): JSX.Element => (
  <SkipLink textId="story.skip.run" to={['.act-kill-button', '.act-buttons button', 'main .card', 'main']} />
);

/** Leads past the header of any other screen, and in a lesson to the open stop. */
export const SkipToContent = (): JSX.Element => (
  <SkipLink textId="story.skip.content" to={['[data-stop][aria-current]', 'main h1', 'main']} />
);

function focus(selector: string): boolean {
  const target = document.querySelector<HTMLElement>(selector);
  if (target === null) return false;
  if (target.tabIndex < 0 && !target.hasAttribute('tabindex')) {
    target.tabIndex = -1;
    target.addEventListener('blur', () => target.removeAttribute('tabindex'), { once: true });
  }
  target.focus();
  return document.activeElement === target;
}
