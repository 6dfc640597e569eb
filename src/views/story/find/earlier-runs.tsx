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

/** Access to the saved runs. `problem` is a message for the user if something failed. */
export interface EarlierRuns {
  list(): Promise<{ readonly runs: readonly EarlierRun[]; readonly problem: Sentence | null }>;
  open(id: string): Promise<void>;
  forget(id: string): Promise<void>;
  openFile(file: File): void;
}

/** The user's own runs: the saved ones, newest first, and those in files. */
export function EarlierRunList({ earlier }: { readonly earlier: EarlierRuns }): JSX.Element {
  const t = useWords();
  const [runs, setRuns] = useState<readonly EarlierRun[]>([]);
  const [problem, setProblem] = useState<Sentence | null>(null);
  const read = (): void => {
    void earlier.list().then((found) => {
      setRuns(found.runs);
      setProblem(found.problem);
    });
  };
  useEffect(read, [earlier]);
  return (
    <section className="find-own" aria-label={t('find.own')}>
      <button type="button" data-testid="open-file" onClick={() => chooseFile(earlier.openFile)}>
        {t('find.file')}
      </button>
      {problem === null ? null : <p role="alert">{t(problem)}</p>}
      <ul>
        {runs.map((run) => (
          <li key={run.id}>
            <Earlier run={run} open={() => earlier.open(run.id)} forget={() => earlier.forget(run.id).then(read)} />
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

interface EarlierProps {
  readonly run: EarlierRun;
  open(): Promise<void>;
  forget(): Promise<void>;
}

function Earlier({ run, open, forget }: EarlierProps): JSX.Element {
  const t = useWords();
  const language = usePlayer((state) => state.language);
  const openDialog = usePlayer((state) => state.openDialog);
  const { title, steps, branches } = run;
  const when = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' }).format(run.savedAt);
  return (
    <>
      <button
        type="button"
        onClick={() => {
          openDialog(null);
          void open();
        }}
      >
        {title}
        <small>{t('find.ownSummary', { when, steps, branches })}</small>
      </button>
      <button type="button" aria-label={t('find.forget', { title, when })} onClick={() => void forget()}>
        ✕
      </button>
    </>
  );
}
