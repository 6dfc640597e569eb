import { type JSX, useEffect, useLayoutEffect, useRef } from 'react';
import { useWords } from '../engine/i18n/use-words';
import { usePage } from '../state/page/use-page';
import { FindDialog } from '../ui/modal/find-dialog';
import { loadIndexFiles } from './index-files';
import { enter, keepText, takeText } from './typed-ahead';

/** The field of the search, until the search has loaded. It then continues with the same text. */
export function WaitingSearch(): JSX.Element {
  const t = useWords();
  const field = useRef<HTMLInputElement>(null);
  const language = usePage((page) => page.language);
  // The index loads together with the search, which reports a failure.
  useEffect(() => void loadIndexFiles(language, false).catch(() => undefined), [language]);
  useLayoutEffect(() => {
    const typed = takeText();
    if (field.current === null) return;
    field.current.value = typed ?? '';
    // On a phone, the keyboard would cover the questions.
    if (field.current.closest('[data-kind=phone]') === null) field.current.focus();
    if (typed !== null) keepText(typed);
  }, []);
  return (
    <FindDialog id="early" title={t('story.find')} onClose={takeText}>
      <input
        ref={field}
        className="find-field"
        placeholder={t('story.find')}
        autoComplete="off"
        onFocus={({ target }) => keepText(target.value)}
        onChange={({ target }) => keepText(target.value)}
        onKeyDown={({ key, currentTarget }) => {
          if (key === 'Enter') keepText(enter(currentTarget.value));
        }}
      />
    </FindDialog>
  );
}
