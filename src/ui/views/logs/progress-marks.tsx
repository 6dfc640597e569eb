// biome-ignore-all lint/a11y/noAriaHiddenOnFocusable: these SVG elements take no focus
import type { JSX } from 'react';
import type { FollowerProgress } from '../../../engine/contract/log-progress';
import { useWords } from '../../../engine/i18n/use-words';
import { sizes } from './cell-text';
import { head, type Layout, progressSize, widthOfAll } from './layout';
import type { Sheet } from './sheet';

const indexNames = ['matchIndex', 'nextIndex'] as const;
type IndexName = (typeof indexNames)[number];

export const progressText = (follower: FollowerProgress): string =>
  indexNames.map((name) => `${name} ${follower[name]}`).join(', ');

interface ProgressMarksProps {
  readonly follower: FollowerProgress;
  readonly layout: Layout;
}

/** In the row of a follower: a dot where its confirmed entries end, and an arrow into the slot that it gets next. */
export function ProgressMarks({ follower, layout }: ProgressMarksProps): JSX.Element {
  return (
    <g aria-hidden="true">
      <Mark name="matchIndex" x={edgeAfter(follower.matchIndex, layout)} y={-6} />
      <Mark name="nextIndex" x={edgeAfter(follower.nextIndex - 1, layout)} y={6} />
      {layout.progress === 'numbers' &&
        indexNames.map((name, i) => (
          <text
            key={name}
            x={numbersAt(i + 0.5, layout)}
            y={6}
            textAnchor="middle"
            fontSize={sizes.command}
            fill="var(--ink)"
          >
            {follower[name]}
          </text>
        ))}
    </g>
  );
}

/** Names the two marks, and the leader that keeps them. */
export function ProgressKey({ sheet, layout }: { readonly sheet: Sheet; readonly layout: Layout }): JSX.Element {
  const t = useWords();
  const position = sheet.lines.findIndex(({ row }) => row.id === sheet.progress?.leader);
  const owner = t('logs.notedBy', { name: sheet.lines[position]?.name ?? '' });
  const hasNumbers = layout.progress === 'numbers';
  const [left, y] = hasNumbers ? [numbersAt(0, layout), 11.5] : [0, layout.height - 10];
  return (
    <g aria-hidden="true">
      {indexNames.map((name, i) => (
        <g key={name} transform={`translate(${left + i * progressSize.column} ${y})`}>
          <Mark name={name} x={9} y={0} />
          <text x={20} y={5.5}>
            {name}
          </text>
        </g>
      ))}
      {hasNumbers ? (
        <text x={numbersAt(1, layout)} y={head + (position + 0.5) * layout.pitch + 5.5} textAnchor="middle">
          {owner}
        </text>
      ) : (
        <text x={2 * progressSize.column} y={y + 5.5}>
          {owner}
        </text>
      )}
    </g>
  );
}

const shapes: Readonly<Record<IndexName, string>> = {
  matchIndex: 'm-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0',
  nextIndex: 'm-4-6l12 6l-12 6z',
};

const Mark = ({ name, x, y }: { readonly name: IndexName; readonly x: number; readonly y: number }): JSX.Element => (
  <path data-mark={name} d={`M${x} ${y}${shapes[name]}`} fill="var(--ink)" stroke="var(--ground)" />
);

/** Where the first `count` slots end. The slots in a fold share its width. */
function edgeAfter(count: number, { columns, names }: Layout): number {
  const column = columns.find(({ to }) => count < to);
  if (column === undefined) return names + widthOfAll(columns);
  return column.x + (column.width * Math.max(0, count - column.from)) / (column.to - column.from);
}

const numbersAt = (column: number, { columns, names }: Layout): number =>
  names + widthOfAll(columns) + progressSize.mark + column * progressSize.column;
