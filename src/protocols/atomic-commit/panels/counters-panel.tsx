import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { instant } from '../../../engine/kernel/ids';
import { nameIn } from '../../../engine/kernel/world';
import { useNavigate } from '../../../state/page/use-page';
import { useThrottledPlayer } from '../../../state/player/use-player';
import { Button } from '../../../ui/controls';
import { timeText } from '../../../ui/panels/time-text';
import { type Counters, countersIn, runningIn } from '../explain/counters';
import type { Tallies } from '../explain/tallies';
import { ColumnHeads } from './column-heads';
import type { CommitPanelProps } from './commit-panel';
import { forgetView } from './comparison/comparison';
import { type CostRow, costRows, transactionsAt } from './cost-rows';
import { talliesAt } from './tallies-at';

/** The costs of the run up to the current step, in total and for each process. */
export function CountersPanel({ trace, world, process }: CommitPanelProps): JSX.Element {
  const t = useWords();
  const step = useThrottledPlayer((state) => state.step);
  const navigate = useNavigate();
  const tallies = talliesAt(trace, step);
  const counters = countersIn(tallies, world);
  const of = { trace, counters, tallies, chosen: process.id };
  return (
    <div className="counters" data-testid="counters">
      <div className="counters-head">
        <p className="panel-note">{t('atomic-commit.panel.counters.soFar', { count: transactionsAt(trace, step) })}</p>
        <Button
          className="to-overview"
          data-testid="open-overview"
          onClick={() => {
            forgetView();
            navigate({ screen: 'table', id: 'commit' });
          }}
        >
          {t('atomic-commit.panel.compare.show')}
        </Button>
      </div>
      <RunTable trace={trace} counters={counters} />
      <CountTable {...of} />
      <TimeTable {...of} />
    </div>
  );
}

const courses = ['allYes', 'oneNo'] as const;

function RunTable({ trace: { setup }, counters }: Pick<TableProps, 'trace' | 'counters'>): JSX.Element {
  const t = useWords();
  const participants = setup.config.participants.length;
  return (
    <table data-testid="run-costs">
      <caption>{t('atomic-commit.panel.counters.formulas', { participants })}</caption>
      <thead>
        <tr>
          <td />
          <th scope="col">{t('atomic-commit.panel.counters.run')}</th>
          <ColumnHeads words="atomic-commit.panel.counters" names={courses} />
        </tr>
      </thead>
      <tbody>
        {costRows(setup, counters).map((row) => (
          <RunRow key={row.name} row={row} />
        ))}
        <tr>
          <th scope="row">{t('atomic-commit.panel.counters.readersWaited')}</th>
          <td data-counter="readersWaited">{timeText(instant(counters.readersWaitedUs))}</td>
          <td colSpan={2} />
        </tr>
      </tbody>
    </table>
  );
}

function RunRow({ row: { name, soFar, expected } }: { readonly row: CostRow }): JSX.Element {
  const t = useWords();
  return (
    <tr>
      <th scope="row" title={t(`atomic-commit.panel.counters.${name}.long`)}>
        {t(`atomic-commit.panel.counters.${name}`)}
      </th>
      <td data-counter={name}>{soFar}</td>
      {courses.map((course) => (
        <td key={course}>
          {expected[course].formula}
          {expected[course].formula === '0' ? null : ` = ${expected[course].amount}`}
        </td>
      ))}
    </tr>
  );
}

interface TableProps {
  readonly trace: CommitPanelProps['trace'];
  readonly counters: Counters;
  readonly tallies: Tallies;
  readonly chosen: number;
}

const counts = ['sent', 'forced', 'executions', 'wasted'] as const;
const times = ['lockedUs', 'inDoubtUs', 'blockedUs'] as const;

function CountTable({ trace, counters, chosen }: TableProps): JSX.Element {
  const t = useWords();
  return (
    <ProcessTable name="counts" columns={counts} trace={trace} chosen={chosen}>
      {(id) =>
        counts.map((count) => <td key={count}>{counters.processes[id]?.[count] ?? t('atomic-commit.panel.none')}</td>)
      }
    </ProcessTable>
  );
}

function TimeTable({ trace, counters, tallies, chosen }: TableProps): JSX.Element {
  const t = useWords();
  const participants = trace.setup.config.participants;
  return (
    <ProcessTable name="times" columns={times} trace={trace} chosen={chosen} only={participants}>
      {(id) => {
        const running = runningIn(tallies, id);
        return times.map((time) => {
          const spent = counters.processes[id]?.[time] ?? 0;
          return (
            <td key={time}>
              {timeText(instant(spent))}
              {running[time] ? ` ${t('atomic-commit.panel.counters.stillRuns')}` : null}
            </td>
          );
        });
      }}
    </ProcessTable>
  );
}

interface ProcessTableProps extends Pick<TableProps, 'trace' | 'chosen'> {
  readonly name: 'counts' | 'times';
  readonly columns: readonly string[];
  readonly only?: readonly CommitPanelProps['process']['id'][];
  readonly children: (id: CommitPanelProps['process']['id']) => readonly JSX.Element[];
}

function ProcessTable({ name, columns, trace, chosen, only, children }: ProcessTableProps): JSX.Element {
  const t = useWords();
  const rows = trace.setup.processes.filter(({ id }) => only?.includes(id) ?? true);
  return (
    <table data-testid={`process-${name}`}>
      <caption>{t(`atomic-commit.panel.counters.${name}`)}</caption>
      <thead>
        <tr>
          <td />
          <ColumnHeads words="atomic-commit.panel.counters" names={columns} />
        </tr>
      </thead>
      <tbody>
        {rows.map(({ id }) => (
          <tr key={id} className={id === chosen ? 'is-changed' : undefined} data-row={nameIn(trace, id)}>
            <th scope="row">{nameIn(trace, id)}</th>
            {children(id)}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
