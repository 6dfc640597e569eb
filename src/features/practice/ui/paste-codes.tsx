import type { JSX, ReactNode } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { verbatim } from '../../../ui/controls';
import type { Titled } from '../model/homework';
import { openPasted } from './open-codes';
import { useStudy, useStudyState } from './use-study';

/** In characters. The field is saved with each key, and a longer text should come as a file. */
const longestPaste = 1_000_000;

interface PasteProps {
  readonly drafted: Titled | null;
  /** Other ways to bring answers. */
  readonly children: ReactNode;
}

export function PasteCodes({ drafted, children }: PasteProps): JSX.Element {
  const t = useWords();
  const { store } = useStudy();
  const draft = useStudyState((state) => state.draft);
  return (
    <form
      className="study-paste"
      onSubmit={(event) => {
        event.preventDefault();
        void openPasted(store, drafted);
      }}
    >
      <label className="study-field">
        {t('study.code.paste')}
        <textarea
          className="field"
          data-testid="study-codes"
          data-limit={longestPaste}
          rows={2}
          placeholder="ENSHW1-…"
          required
          {...verbatim}
          value={draft.pasted ?? ''}
          onChange={({ target }) => store.setState({ draft: { ...draft, pasted: target.value } })}
        />
      </label>
      <p className="study-grades">
        <button type="submit" className="button" data-testid="study-grade-codes">
          {t('study.code.grade')}
        </button>
        {children}
      </p>
    </form>
  );
}
