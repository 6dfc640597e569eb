import { type JSX, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Sentence } from '../../../engine/kernel/sentence';
import { playRoute } from '../../../state/page/route';
import { useNavigate, usePage } from '../../../state/page/use-page';
import { Button, Input, Notice } from '../../../ui/controls';
import { chooseFile } from '../../../ui/files/choose-file';
import './earlier-runs.css';

/** A run that this browser saved during an earlier visit or in another tab. */
export interface EarlierRun {
  readonly id: string;
  /** `seen`: the user has only looked at it. `damaged` and `later`: this version cannot read it, so it has no other facts. */
  readonly kind: 'work' | 'seen' | 'damaged' | 'later';
  readonly title: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
  readonly steps: number;
  readonly branches: number;
}

/** `problem` is a message for the user if something failed. */
type Found = { readonly runs: readonly EarlierRun[]; readonly problem: Sentence | null };
type Forgotten = { readonly count: number; readonly problem: Sentence | null; undo(): Sentence | null };

/** Access to the saved runs. */
export interface EarlierRuns {
  list(): Found;
  open(id: string): Promise<void>;
  forget(ids: readonly string[]): Promise<Forgotten>;
  openFile(file: File): void;
}

/** A longer list gets a filter. */
const shortList = 8;
/** The list grows by this many runs at a time. */
const pageLength = 30;

/** The user's own runs: those in files, and the saved ones. */
export function EarlierRunList({ earlier }: { readonly earlier: EarlierRuns }): JSX.Element {
  const t = useWords();
  const navigate = useNavigate();
  const [{ runs, problem }, setFound] = useState(earlier.list);
  const [forgotten, setForgotten] = useState<Forgotten | null>(null);
  const [filter, setFilter] = useState('');
  const [length, setLength] = useState(pageLength);
  const words = filter.toLowerCase().split(/\s+/);
  const listed = runs.filter(({ title }) => words.every((word) => title.toLowerCase().includes(word)));
  const update = (done: Forgotten | null, failure: Sentence | null): void => {
    const found = earlier.list();
    setFound({ runs: found.runs, problem: failure ?? found.problem });
    setForgotten(done);
  };
  const forget = (ids: readonly string[]): void => void earlier.forget(ids).then((done) => update(done, done.problem));
  const forgetListed = (): void => {
    if (window.confirm(t('find.forgetAllSure', { count: listed.length }))) forget(listed.map(({ id }) => id));
  };
  const open = (id: string): void => {
    navigate(playRoute);
    void earlier.open(id);
  };
  return (
    <section className="find-own" aria-label={t('find.own')}>
      <Button data-testid="open-file" onClick={() => chooseFile(earlier.openFile)}>
        {t('find.file')}
      </Button>
      {(runs.length > shortList || filter !== '') && (
        <div className="find-own-tools">
          <Input
            type="search"
            aria-label={t('find.ownFilter')}
            placeholder={t('find.ownFilter')}
            value={filter}
            onChange={({ target }) => setFilter(target.value)}
          />
          <Button disabled={listed.length === 0} onClick={forgetListed}>
            {t('find.forgetAll', { count: listed.length })}
          </Button>
        </div>
      )}
      {problem === null ? null : <Notice tone="error">{t(problem)}</Notice>}
      <ul>
        {listed.slice(0, length).map((run) => (
          <Row key={run.id} run={run} open={() => open(run.id)} forget={() => forget([run.id])} />
        ))}
      </ul>
      {listed.length > length && (
        <Button onClick={() => setLength(length + pageLength)}>
          {t('find.ownMore', { count: listed.length - length })}
        </Button>
      )}
      <div className="find-own-undo" role="status">
        {forgotten !== null && forgotten.count > 0 && (
          <p>
            {t('find.forgotten', { count: forgotten.count })}{' '}
            <button type="button" className="text-link" onClick={() => update(null, forgotten.undo())}>
              {t('find.forgetUndo')}
            </button>
          </p>
        )}
      </div>
    </section>
  );
}

interface RowProps {
  readonly run: EarlierRun;
  open(): void;
  forget(): void;
}

function Row({ run: { kind, title, savedAt, steps, branches }, open, forget }: RowProps): JSX.Element {
  const t = useWords();
  const language = usePage((state) => state.language);
  const when = new Date(savedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' });
  const isReadable = kind === 'work' || kind === 'seen';
  return (
    <li>
      {isReadable ? (
        <button type="button" onClick={open}>
          {title}
          <small>
            {t('find.ownSummary', { when, steps, branches })}
            {kind === 'seen' && ` · ${t('find.ownSeen')}`}
          </small>
        </button>
      ) : (
        <p>{t(`sharing.storage.${kind}`)}</p>
      )}
      <Button
        kind="quiet"
        aria-label={isReadable ? t('find.forget', { title, when }) : t('find.forgetUnreadable')}
        onClick={forget}
      >
        ✕
      </Button>
    </li>
  );
}
