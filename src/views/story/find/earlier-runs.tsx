import { type JSX, useEffect, useState } from 'react';
import { useWords } from '../../../i18n/use-words';
import type { Sentence } from '../../../kernel/describe';
import { usePlayer } from '../../../player/use-player';

/** A run that this browser saved during an earlier visit or in another tab. */
export interface EarlierRun {
  readonly id: string;
  readonly title: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  readonly steps: number;
  readonly branches: number;
}

/** `problem` is a message for the user if something failed. */
type Found = { readonly runs: readonly EarlierRun[]; readonly problem: Sentence | null };

/** Access to the saved runs. */
export interface EarlierRuns {
  list(): Promise<Found>;
  open(id: string): Promise<void>;
  forget(id: string): Promise<void>;
  openFile(file: File): void;
}

/** The user's own runs: the saved ones, newest first, and those in files. */
export function EarlierRunList({ earlier }: { readonly earlier: EarlierRuns }): JSX.Element {
  const t = useWords();
  const language = usePlayer((state) => state.language);
  const openDialog = usePlayer((state) => state.openDialog);
  const [{ runs, problem }, setFound] = useState<Found>({ runs: [], problem: null });
  const read = (): void => void earlier.list().then(setFound);
  useEffect(read, [earlier]);
  const open = (id: string): void => {
    openDialog(null);
    void earlier.open(id);
  };
  const dates = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <section className="find-own" aria-label={t('find.own')}>
      <button type="button" data-testid="open-file" onClick={() => chooseFile(earlier.openFile)}>
        {t('find.file')}
      </button>
      {problem === null ? null : <p role="alert">{t(problem)}</p>}
      <ul>
        {runs.map(({ id, title, savedAt, steps, branches }) => (
          <li key={id}>
            <button type="button" onClick={() => open(id)}>
              {title}
              <small>{t('find.ownSummary', { when: dates.format(savedAt), steps, branches })}</small>
            </button>
            <button
              type="button"
              aria-label={t('find.forget', { title, when: dates.format(savedAt) })}
              onClick={() => earlier.forget(id).then(read)}
            >
              ✕
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Opens the file dialog of the browser, which needs a click or a key just before. */
export function chooseFile(open: (file: File) => void): void {
  const input = document.createElement('input');
  input.type = 'file';
  input.accept = '.json,.jsonl,.txt,application/json,text/plain';
  input.onchange = () => {
    const [file] = input.files ?? [];
    if (file !== undefined) open(file);
  };
  input.click();
}
