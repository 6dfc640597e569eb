import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Note } from '../../../engine/lessons/lesson';

/** More would push the stops out of sight. */
const mostOpen = 3;

/** What a file or a field has that is not shown as it was meant. */
export function NoteList({ notes = [] }: { readonly notes: readonly Note[] | undefined }): JSX.Element | null {
  const t = useWords();
  const lines = new Set(
    notes.map(({ about, line, found }) => t('lecture.note', { line, note: t(`lesson-notes.${about}`, { found }) })),
  );
  if (lines.size === 0) return null;
  return (
    <details className="lecture-remarks" data-testid="lecture-file-notes" open={lines.size <= mostOpen}>
      <summary>{t('lecture.noteCount', { count: lines.size })}</summary>
      {[...lines].map((line) => (
        <p key={line}>{line}</p>
      ))}
    </details>
  );
}
