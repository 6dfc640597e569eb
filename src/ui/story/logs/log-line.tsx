import type { CSSProperties, JSX, ReactNode } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { LogEntry, LogRow } from '../../../engine/kernel/story';
import { eraColour, eraInk } from '../era-colour';
import type { Column } from './columns';
import { commandOf, type Layout, standingOf } from './layout';
import { coveredIn, entryIn, isNamed, type Line, type Sheet } from './sheet';

interface LogLineProps {
  readonly sheet: Sheet;
  readonly line: Line;
  readonly layout: Layout;
  readonly marked: string | null;
  /** Whether a cut runs above it. */
  readonly isCutOff: boolean;
  readonly unfold: (column: Column) => void;
}

/** A narrower snapshot shows only the label of its last entry. */
const roomForEnd = 13;

/** The row of one server. */
export function LogLine({ sheet, line, layout, marked, isCutOff, unfold }: LogLineProps): JSX.Element {
  const { columns, hasWords } = layout;
  const t = useWords();
  const { snapshot } = line.row;
  const covered = columns.filter(({ to }) => to <= coveredIn(line.row));
  const standing = standingOf(line);
  const last = t(sheet.labelId, { label: snapshot?.label ?? '' });
  const coveredWidth = covered.reduce((sum, { width }) => sum + width, 0);
  return (
    <tr data-life={line.life} data-cut={isCutOff || undefined}>
      <th scope="row">
        <b>{line.name}</b>{' '}
        {standing && !hasWords && (
          <small aria-hidden="true" title={t(standing.id)}>
            {standing.sign}
          </small>
        )}
        {standing && <small className={hasWords ? undefined : 'visually-hidden'}>{t(standing.id)}</small>}
        {isCutOff && <span className="visually-hidden">, {t('logs.cut')}</span>}
      </th>
      {snapshot && covered.length > 0 && (
        <td colSpan={covered.length}>
          <Block sheet={sheet} look={snapshot} form="snapshot">
            <b>{t('logs.snapshot')}</b>{' '}
            <small>{coveredWidth < roomForEnd ? last : t('logs.ends', { label: last })}</small>
          </Block>
        </td>
      )}
      {columns.slice(covered.length).map((column) => (
        // biome-ignore lint/a11y/useKeyWithClickEvents: the head of the column has a button
        <td key={column.from} onClick={column.isFold ? () => unfold(column) : undefined}>
          {column.isFold ? (
            <Folded row={line.row} column={column} />
          ) : (
            <Slot sheet={sheet} entry={entryIn(line.row, column.from)} marked={marked} />
          )}
        </td>
      ))}
      <td aria-hidden="true" />
    </tr>
  );
}

interface SlotProps extends Pick<LogLineProps, 'sheet' | 'marked'> {
  readonly entry: LogEntry | null | undefined;
}

function Slot({ sheet, entry, marked }: SlotProps): JSX.Element | null {
  const t = useWords();
  if (entry === undefined) return null;
  if (entry === null) return <div className="logs-hole">{t('logs.hole')}</div>;
  return (
    <Block sheet={sheet} look={entry} form="entry" isMarked={isNamed(entry, marked)}>
      <b>{commandOf(entry, t)}</b> <small>{t(sheet.labelId, { label: entry.label })}</small>
    </Block>
  );
}

interface BlockProps {
  readonly sheet: Sheet;
  readonly look: Pick<LogEntry, 'era' | 'where' | 'committed'>;
  readonly form: 'entry' | 'snapshot';
  readonly isMarked?: boolean;
  readonly children: ReactNode;
}

function Block({ sheet, look: { era, where, committed }, form, isMarked, children }: BlockProps): JSX.Element {
  const t = useWords();
  const states = [...(committed ? ['is.committed'] : []), ...(committed && where === 'disk' ? [] : [`is.${where}`])];
  const said = [...states, ...(isMarked ? ['marked'] : [])].map((id) =>
    t(`logs.${id}`, { committed: t(sheet.committedName) }),
  );
  return (
    <div
      className="logs-block"
      data-form={form}
      data-where={where}
      data-committed={committed || undefined}
      data-marked={isMarked || undefined}
      style={{ '--line': eraInk(era), '--fill': eraColour(era, '-mid') } as CSSProperties}
    >
      {children}
      <span className="visually-hidden">, {said.join(', ')}</span>
    </div>
  );
}

/** The slots that a server has in a fold. It is filled only if all of them are. */
function Folded({ row, column: { from, to } }: { readonly row: LogRow; readonly column: Column }): JSX.Element | null {
  const t = useWords();
  const covered = coveredIn(row);
  const entries = row.entries.slice(Math.max(0, from - covered), to - covered).filter((entry) => entry !== null);
  const count = entries.length + Math.max(0, covered - from);
  if (count === 0) return null;
  return (
    <div className="logs-folded" data-committed={entries.every(({ committed }) => committed) || undefined}>
      <span aria-hidden="true">{count === to - from ? '···' : `${count}/${to - from}`}</span>
      <span className="visually-hidden">{t('logs.folded', { count })}</span>
    </div>
  );
}
