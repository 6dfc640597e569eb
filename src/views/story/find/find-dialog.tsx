import { type JSX, type ReactNode, useLayoutEffect, useRef } from 'react';
import { otherThan } from '../../../i18n/languages';
import { useWords } from '../../../i18n/use-words';
import { usePresenting } from '../../../player/presenting';
import { usePlayer, usePlayerStore } from '../../../player/use-player';
import { chooseLanguage } from '../../header/choose-language';
import { showModal } from '../../modal/show-modal';
import { useMeasures } from '../measures';
import { Logo } from '../talk/story-head';
import './find-field.css';

/** Covers the page. */
export function FindDialog({ children }: { readonly children: ReactNode }): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const { kind } = useMeasures(usePresenting((now) => now.isOn));
  const element = useRef<HTMLDialogElement>(null);
  // The field needs the focus before the next key.
  useLayoutEffect(() => {
    const leave = showModal(element.current);
    // What the user types replaces the last search. On a phone, the keyboard would cover the questions.
    if (element.current?.dataset.kind === 'phone') element.current.focus();
    else element.current?.querySelector('input')?.select();
    return leave;
  }, []);
  return (
    <dialog
      ref={element}
      className="story find"
      tabIndex={-1}
      data-kind={kind}
      data-testid="dialog-picker"
      aria-label={t('find.ask')}
      onClose={() => player.getState().openDialog(null)}
    >
      <header className="find-head">
        <Logo />
        <strong>Ensemble</strong>
        <OtherLanguage />
        <button
          type="button"
          className="find-leave"
          aria-label={t('find.leave')}
          onClick={() => element.current?.close()}
        >
          <kbd>{kind === 'phone' ? '✕' : 'Esc'}</kbd>
        </button>
      </header>
      {children}
    </dialog>
  );
}

function OtherLanguage(): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const other = otherThan(usePlayer((state) => state.language));
  return (
    <button type="button" lang={other} onClick={() => chooseLanguage(player, other)}>
      {t(`language.short.${other}`)}
    </button>
  );
}
