import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { useThrottledPlayer } from '../../../state/player/use-player';
import { InvariantSign } from '../../../ui/panels/invariant-sign';
import { type AccountRow, type AccountSum, accountRows, accountSum } from './account-rows';
import { ColumnHeads } from './column-heads';
import type { CommitPanelProps } from './commit-panel';

const columns = ['balance', 'records', 'lock'] as const;

export function AccountsPanel({ trace, world, process }: CommitPanelProps): JSX.Element {
  const t = useWords();
  const step = useThrottledPlayer((state) => state.step);
  return (
    <div className="accounts" data-testid="accounts">
      <table>
        <caption>{t('atomic-commit.panel.accounts.title')}</caption>
        <thead>
          <tr>
            <th scope="col">{t('atomic-commit.panel.accounts.account')}</th>
            <ColumnHeads words="atomic-commit.panel.accounts" names={columns} />
          </tr>
        </thead>
        <tbody>
          {accountRows(trace, world).map((row) => (
            <Account key={row.id} row={row} isChosen={row.id === process.id} />
          ))}
        </tbody>
        <tfoot>
          <Sum sum={accountSum(trace, world, step)} />
        </tfoot>
      </table>
    </div>
  );
}

function Account({ row, isChosen }: { readonly row: AccountRow; readonly isChosen: boolean }): JSX.Element {
  const t = useWords();
  const { name, isUp, balance, records } = row;
  return (
    <tr className={isChosen ? 'is-changed' : undefined} data-row={name}>
      <th scope="row">
        {name}
        {isUp ? null : ` (${t('atomic-commit.panel.accounts.down')})`}
      </th>
      <td>{balance}</td>
      <td>
        {records === null
          ? t('atomic-commit.panel.none')
          : t('atomic-commit.panel.accounts.undoRedo', recordValues(records))}
      </td>
      <td>
        <Lock row={row} />
      </td>
    </tr>
  );
}

const recordValues = ({ tx, undo, redo }: NonNullable<AccountRow['records']>) => ({
  tx: `T${tx}`,
  undo: undo ?? '–',
  redo: redo ?? '–',
});

function Lock({ row: { lock, waiting } }: { readonly row: AccountRow }): JSX.Element {
  const t = useWords();
  if (lock === null) return <>{t('atomic-commit.panel.accounts.free')}</>;
  return (
    <>
      {t('atomic-commit.panel.accounts.heldBy', { tx: `T${lock}` })}
      {waiting.length === 0
        ? null
        : `, ${t('atomic-commit.panel.accounts.waits', { requests: waiting.map((id) => id + 1), count: waiting.length })}`}
    </>
  );
}

function Sum({ sum: { now, start, state } }: { readonly sum: AccountSum }): JSX.Element {
  const t = useWords();
  return (
    <tr className={state === 'broken' ? 'is-broken' : undefined}>
      <th scope="row">{t('atomic-commit.panel.accounts.sum')}</th>
      <td>{now}</td>
      <td colSpan={2}>
        {state === 'moving' ? null : <InvariantSign holds={state === 'same'} />}{' '}
        {t(`atomic-commit.panel.accounts.sum.${state}`, { start })}
      </td>
    </tr>
  );
}
