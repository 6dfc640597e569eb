import { type JSX, useEffect, useRef } from 'react';
import type { LogCell } from '../../engine/contract/describe';
import { useWords } from '../../engine/i18n/use-words';
import type { ProcessId } from '../../engine/kernel/ids';
import { usePlayer } from '../../state/player/use-player';
import { useViewport } from './use-viewport';
import { rowWindow } from './windowing';

/** A log can be long, so the table reads only the visible entries. */
export interface LogSource {
  readonly process: ProcessId;
  readonly length: number;
  at(position: number): LogCell | null;
  /** How many entries the snapshot on disk contains. */
  readonly snapshotEnd: number;
  /** The number of older entries that are not available. */
  readonly earlier: number;
}

export function LogTable({ source }: { readonly source: LogSource }): JSX.Element {
  const t = useWords();
  const scroller = useRef<HTMLDivElement>(null);
  const viewport = useViewport(scroller);
  const { rowHeight } = viewport;
  const { length } = source;
  const { first, end, offset } = rowWindow({ ...viewport, count: length });
  useEffect(() => {
    const element = scroller.current;
    if (element !== null) element.scrollTop = length * rowHeight;
  }, [length, rowHeight]);
  if (length === 0) return <p className="panel-note">{t('inspector.log.empty')}</p>;
  const marks = ['logged', ...(source.at(first)?.acked === null ? [] : ['acked']), 'committed', 'applied'];
  const rows = Array.from({ length: end - first }, (_, i) => first + i);
  return (
    <>
      {source.earlier > 0 ? (
        <p className="panel-note">{t('inspector.log.earlier', { count: source.earlier })}</p>
      ) : null}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by key */}
      <section className="log-scroll" ref={scroller} tabIndex={0} aria-label={t('inspector.tab.log')}>
        <table aria-rowcount={length + 1}>
          <thead>
            <tr aria-rowindex={1}>
              <th scope="col">{t('inspector.log.key')}</th>
              <th scope="col">{t('inspector.log.request')}</th>
              {marks.map((mark) => (
                <th key={mark} scope="col" title={t(`inspector.log.${mark}.long`)}>
                  {t(`inspector.log.${mark}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            <tr style={{ height: offset }} />
            {rows.map((position) => (
              <LogRow key={position} source={source} position={position} height={rowHeight} />
            ))}
            <tr style={{ height: (length - end) * rowHeight }} />
          </tbody>
        </table>
      </section>
    </>
  );
}

interface LogRowProps {
  readonly source: LogSource;
  readonly position: number;
  readonly height: number;
}

function LogRow({ source, position, height }: LogRowProps): JSX.Element | null {
  const t = useWords();
  const { process, snapshotEnd } = source;
  const cell = source.at(position);
  const isSnapshotEnd = position + 1 === snapshotEnd;
  const isSelected = usePlayer(
    ({ selection }) => selection?.type === 'entry' && selection.process === process && selection.key === cell?.key,
  );
  const select = usePlayer((state) => state.select);
  if (cell === null) return null;
  const { key, label, long, title, where, acked, committed, applied } = cell;
  const mark = (holds: boolean): JSX.Element => (
    <td>
      <span aria-hidden="true">{holds ? '●' : '·'}</span>
      <span className="visually-hidden">{t(holds ? 'inspector.log.yes' : 'inspector.log.no')}</span>
    </td>
  );
  return (
    <tr className={isSnapshotEnd ? 'is-snapshot-end' : undefined} style={{ height }} aria-rowindex={position + 2}>
      <th scope="row" title={long}>
        <button
          type="button"
          aria-pressed={isSelected}
          aria-label={t('inspector.log.ask', { entry: label })}
          onClick={() => select(isSelected ? null : { type: 'entry', process, key })}
        >
          {label}
        </button>
      </th>
      <td title={title}>
        {title}
        {isSnapshotEnd ? <span className="visually-hidden"> {t('inspector.log.snapshot')}</span> : null}
      </td>
      <td>{t(`inspector.log.${where}`)}</td>
      {acked === null ? null : mark(acked)}
      {mark(committed)}
      {mark(applied)}
    </tr>
  );
}
