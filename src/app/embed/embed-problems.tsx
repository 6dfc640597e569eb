import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { Sentence } from '../../engine/kernel/sentence';
import './embed.css';

/** Replaces the run if its address is not valid. */
export function EmbedProblems({ problems }: { readonly problems: readonly Sentence[] }): JSX.Element {
  const t = useWords();
  return (
    <main className="embed-problems" role="alert" data-testid="embed-problems">
      {problems.map(({ id, values }) => (
        <p key={`${id} ${JSON.stringify(values)}`}>{t(id, values)}</p>
      ))}
    </main>
  );
}
