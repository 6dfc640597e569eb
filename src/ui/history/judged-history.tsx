import { type JSX, useMemo } from 'react';
import type { Operation } from '../../engine/histories/operation';
import { readHistory } from '../../engine/histories/read-history';
import { quickVerdict } from '../../engine/histories/verdict';
import { noteText, verdictText } from '../../engine/histories/verdict-text';
import { declarationsOf, withChanged } from '../../engine/histories/write-history';
import { useWords } from '../../engine/i18n/use-words';
import { HistoryPicture } from './history-picture';

interface JudgedHistoryProps {
  /** A short history without mistakes. */
  readonly text: string;
  /** See `HistoryPicture`. */
  readonly room: number;
  /** Hides the verdict and its marks. */
  readonly isSealed: boolean;
  /** With this, the user can drag the bars. */
  readonly onChange?: ((text: string) => void) | undefined;
}

/** A history as the picture of a lesson or a question, with its verdict below it. */
export function JudgedHistory({ text, room, isSealed, onChange }: JudgedHistoryProps): JSX.Element {
  const t = useWords();
  const { operations } = useMemo(() => readHistory(text), [text]);
  const verdict = useMemo(() => (isSealed ? null : quickVerdict(operations)), [operations, isSealed]);
  const said = verdict && verdictText(verdict, t);
  // Nobody can add a line here, so the advice to do that is left out.
  const notes = verdict?.notes.filter(({ kind }) => kind !== 'beginsAsNil') ?? [];
  const declarations = declarationsOf(operations).join(' · ');
  const editing = onChange && { change: (operation: Operation) => onChange(withChanged(text, operation)) };
  return (
    <div className="history-judged" data-testid="judged-history">
      {declarations !== '' && <code>{declarations}</code>}
      <HistoryPicture operations={operations} verdict={verdict} room={room} editing={editing} />
      <p aria-live="polite" data-linearizable={verdict?.linearizable}>
        {!isSealed && <strong>{said?.headline ?? t('history.unknown')}</strong>} {said?.reasons[0]}
        {notes.map((note) => ` ${noteText(note, t)}`)}
      </p>
    </div>
  );
}
