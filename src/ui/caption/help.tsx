import { type CSSProperties, createContext, type JSX, type ReactNode, use, useEffect } from 'react';
import type { Term } from '../../engine/contract/story';
import { useWords } from '../../engine/i18n/use-words';
import { useKeys } from '../keys/use-keys';
import { IsKeyInHeader } from './header-key';
import './help.css';

/** What the user has opened. `left` is the distance of the word from the margin, in units. */
export type Help =
  | { readonly type: 'key' }
  | { readonly type: 'term'; readonly word: string; readonly term: Term; readonly left: number };

interface HelpState {
  readonly help: Help | null;
  show(help: Help | null): void;
}

export const HelpContext = createContext<HelpState>({ help: null, show: () => undefined });

export function KeyButton(): JSX.Element | null {
  const t = useWords();
  const { help, show } = use(HelpContext);
  const isOpen = help?.type === 'key';
  if (use(IsKeyInHeader)) return null;
  return (
    <button
      type="button"
      className="story-term key-button"
      aria-expanded={isOpen}
      data-testid="open-key"
      onClick={() => show(isOpen ? null : { type: 'key' })}
    >
      {t('story.key')}
    </button>
  );
}

/** It stays while the sentences change, until the user closes it or turns to something else. */
export function HelpBox({ help, children }: { readonly help: Help; readonly children: ReactNode }): JSX.Element {
  const t = useWords();
  const { show } = use(HelpContext);
  useKeys('menu', { Escape: () => show(null) });
  useEffect(() => {
    const end = new AbortController();
    const closeIfOutside = ({ target }: Event): void => {
      if (!(target instanceof Element && target.closest('.story-help, .story-term'))) show(null);
    };
    for (const name of ['pointerdown', 'focusin'])
      window.addEventListener(name, closeIfOutside, { capture: true, signal: end.signal });
    return () => end.abort();
  }, [show]);
  return (
    <div
      className={`story-help is-${help.type}`}
      style={{ '--left': help.type === 'term' ? help.left : 0 } as CSSProperties}
    >
      <div className="help-box" tabIndex={-1} data-testid="help">
        <div>{children}</div>
        <button type="button" aria-label={t('app.close')} onClick={() => show(null)}>
          ✕
        </button>
      </div>
    </div>
  );
}
