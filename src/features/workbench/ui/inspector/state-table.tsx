import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { type FieldRow, isChanged } from './figure-changes';

/** All fields of a process, and how many of them the last step has changed. */
export function StateTable({ rows }: { readonly rows: readonly FieldRow[] }): JSX.Element {
  const t = useWords();
  const count = rows.filter(isChanged).length;
  return (
    <>
      <p className="panel-note">{t(count === 0 ? 'inspector.state.same' : 'inspector.state.changes', { count })}</p>
      <FieldTable rows={rows} />
    </>
  );
}

/** Names and values. A value that has changed stands after its old one. */
export function FieldTable({ rows }: { readonly rows: readonly FieldRow[] }): JSX.Element | null {
  const t = useWords();
  return rows.length === 0 ? null : (
    <table>
      <tbody>
        {rows.map(({ key, value, previous }) => (
          <tr key={key} className={value === previous ? undefined : 'is-changed'}>
            <th scope="row">{key}</th>
            <td>
              {value === previous || previous === null ? null : (
                <>
                  <del>{previous}</del> <span aria-hidden="true">→</span>{' '}
                </>
              )}
              {value === null ? t('inspector.state.gone') : value === previous ? value : <ins>{value}</ins>}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
