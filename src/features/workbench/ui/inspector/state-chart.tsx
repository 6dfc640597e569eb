import { type JSX, useMemo, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { ChartNode, ProcessFigure } from '../../../../engine/kernel/describe';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { currentTrace } from '../../../../engine/runs/selectors';
import { useCalmPlayer, usePlayer } from '../../../../state/player/use-player';
import { exitsOf, innerStates, nodeAt } from './states';

/** The height of a state, and where the line through them is. */
const [pitch, lineAt] = [24, 26];
/** A small chart shows all its arrows, like the figure in a paper. In a larger one, they would merge. */
const mostForAll = 6;

interface StateChartProps {
  readonly process: ProcessId;
  readonly figure: ProcessFigure;
  readonly figureBefore: ProcessFigure | null;
}

/**
 * All states of a process in one line, as its machine defines them. Arrows lead out of the present state. A click on a state
 * shows its arrows and what causes them. A bold arrow is the transition of this step.
 */
export function StateChart({ process, figure, figureBefore }: StateChartProps): JSX.Element {
  const t = useWords();
  const portrait = usePlayer((state) => state.entry.portrait);
  const setup = useCalmPlayer((state) => currentTrace(state).setup);
  const kind = setup.processes.find(({ id }) => id === process)?.kind ?? '';
  const chart = useMemo(() => portrait.chart(kind, setup), [portrait, kind, setup]);
  const states = innerStates(chart);
  const [chosen, choose] = useState<string | null>(null);
  const active = figure.active.join('.');
  const before = figureBefore?.active.join('.') ?? '';
  const shown = chosen === null ? figure.active : chosen.split('.');
  const exits = shown.length === 0 ? [] : exitsOf(chart, shown);
  const rowOf = (path: string): number => states.findIndex((state) => state.path === path);
  const wayTo = ({ path }: ChartNode): string => wayBetween(rowOf(shown.join('.')), rowOf(path));
  const waysFrom = ({ path }: ChartNode, row: number): string =>
    exitsOf(chart, path.split('.'))
      .map(({ to }) => wayBetween(row, rowOf(to.path)))
      .join('');
  return (
    <div className="chart" data-testid="chart">
      <svg className="chart-ways" viewBox={`0 0 34 ${states.length * pitch}`} aria-hidden="true">
        <path d={`M${lineAt} ${pitch / 2}V${(states.length - 0.5) * pitch}`} />
        {states.length <= mostForAll && <path className="chart-others" d={states.map(waysFrom).join('')} />}
        {exits.map(({ name, to }) => (
          <path key={name} className="chart-way" d={wayTo(to)} />
        ))}
        {before === '' || before === active || active === '' ? null : (
          <path
            className="chart-way is-taken"
            d={wayBetween(rowOf(before), rowOf(active))}
            data-way={`${before} ${active}`}
          />
        )}
        {states.map(({ path }, row) => (
          <circle key={path} className={path === active ? 'is-now' : ''} cx={lineAt} cy={(row + 0.5) * pitch} r="5" />
        ))}
      </svg>
      <fieldset aria-label={t('inspector.chart')}>
        {states.map(({ key, path }) => (
          <button
            key={path}
            type="button"
            aria-current={path === active ? 'true' : undefined}
            aria-pressed={path === chosen}
            data-path={path}
            onClick={() => choose(path === chosen ? null : path)}
          >
            {key}
          </button>
        ))}
      </fieldset>
      <div>
        {chart.children.map((outer) => {
          const [first, ...others] = innerStates(outer);
          return first === undefined ? null : (
            <span
              key={outer.key}
              className="chart-outer"
              style={{ gridRow: `${states.indexOf(first) + 1} / span ${others.length + 1}` }}
            >
              {outer.key}
            </span>
          );
        })}
      </div>
      {chosen === null ? null : (
        <ul className="chart-exits">
          {exits.map(({ name, causes }) => (
            <li key={name}>
              → {name} <span>{causes.join(', ')}</span>
            </li>
          ))}
          <li>{nodeAt(chart, shown)?.source}</li>
        </ul>
      )}
    </div>
  );
}

/** An arrow on the left of the line, from row to row. */
function wayBetween(from: number, to: number): string {
  const [start, end] = [(from + 0.5) * pitch, (to + 0.5) * pitch];
  const x = lineAt - 7;
  const reach = x - Math.min(17, 6 + 2.5 * Math.abs(from - to));
  return from === to || from < 0 || to < 0
    ? ''
    : `M${x} ${start}C${reach} ${start} ${reach} ${end} ${x} ${end}m-5 -3.5l5 3.5l-5 3.5`;
}
