import type { JSX } from 'react';
import type { Contest } from '../../engine/contract/contest';
import { useWords } from '../../engine/i18n/use-words';
import './contest-table.css';

/** Why one vote beats another. The first row that differs decides. */
export function ContestTable({ contest: { winner, loser, rows } }: { readonly contest: Contest }): JSX.Element {
  const t = useWords();
  return (
    <table className="story-contest" data-testid="contest">
      <thead>
        <tr>
          <td />
          <th scope="col">{winner}</th>
          <th scope="col">{t('story.beats')}</th>
          <th scope="col">{loser}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.name.id} className={row.decides ? 'is-deciding' : undefined}>
            <th scope="row">{t(row.name)}</th>
            <td>{row.winner}</td>
            <td>{row.sign}</td>
            <td>{row.loser}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
