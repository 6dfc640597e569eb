import { type CSSProperties, type JSX, type KeyboardEvent, memo, useMemo, useRef, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Story } from '../../../engine/kernel/story';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import type { Player } from '../../../state/player/contract';
import { useCalmPlayer, usePlayer } from '../../../state/player/use-player';
import { type Column, slotsToOpen } from './columns';
import { fullHeight, layoutOf, rangeOf } from './layout';
import { LogLine } from './log-line';
import { LogsKey } from './logs-key';
import { coveredIn, isSameSheet, lengthOf, type Sheet, sheetOf } from './sheet';
import { useRoom } from './use-room';
import './logs.css';

interface Marking {
  /** The entries with this command or label get a ring. */
  readonly marked?: string | null | undefined;
}

/** The logs at the playhead. It fills the width of its parent, and at most its height. Nothing if the protocol has no logs. */
export function LogsPicture({ marked = null }: Marking): JSX.Element | null {
  const sheet = useCalmPlayer(useMemo(steadySheet, []));
  // What the user has unfolded belongs to one scenario.
  const scenario = usePlayer((state) => state.scenario.id);
  return sheet && <LogTable key={scenario} sheet={sheet} marked={marked} />;
}

/** A selector whose result stays the same object until the picture changes. */
function steadySheet(): (state: Player) => Sheet | null {
  let [seen, sheet]: [AnyWorld | null, Sheet | null] = [null, null];
  return (state) => {
    const world = worldAtPlayhead(state);
    if (world === seen) return sheet;
    const fresh = sheetOf(state.entry.story, world);
    seen = world;
    if (fresh === null || sheet === null || !isSameSheet(fresh, sheet)) sheet = fresh;
    return sheet;
  };
}

interface LogsProps extends Marking {
  readonly story: Story<ProtocolTypes>;
  readonly world: AnyWorld;
}

/** The same picture of any world. It needs no player. */
export function Logs({ story, world, marked = null }: LogsProps): JSX.Element | null {
  const sheet = useMemo(() => sheetOf(story, world), [story, world]);
  return sheet && <LogTable sheet={sheet} marked={marked} />;
}

/** The room of a table that cannot be measured, such as one that only a printer sees. */
const likely = { width: 34, textSize: 16 };

const LogTable = memo(function LogTable({ sheet, marked }: { readonly sheet: Sheet; readonly marked: string | null }) {
  const t = useWords();
  const frame = useRef<HTMLElement>(null);
  const measured = useRoom(frame);
  const [opened, setOpened] = useState<readonly number[]>([]);
  const height = fullHeight(sheet);
  const layout = layoutOf(sheet, measured ?? { ...likely, height }, { marked, opened }, t);
  const { scale, pitch, names, columns } = layout;
  const width = columns.reduce((sum, column) => sum + column.width, names);
  // The button that was pressed goes away, and the arrow keys should scroll.
  const open = (slots: readonly number[]): void => {
    setOpened(slots);
    frame.current?.focus({ preventScroll: true });
  };
  const unfold = (column: Column): void => open([...opened, ...slotsToOpen(column)]);
  return (
    <div className="logs" data-testid="logs" data-stacked={layout.isStacked || undefined}>
      <section
        ref={frame}
        className="logs-frame"
        style={{ height: `calc(${height}em + 4px)` }}
        aria-label={t('logs.name')}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
        tabIndex={0}
        onKeyDown={scrollByKey}
      >
        <table style={{ fontSize: `${scale}em`, minWidth: `${width}em`, '--pitch': `${pitch}em` } as CSSProperties}>
          <thead>
            <tr>
              <th scope="col" style={{ width: `${names}em` }}>
                <small>{t(sheet.slotName)}</small>
              </th>
              {columns.map((column) => (
                <th key={column.from} scope="col" style={{ width: `${column.width}em` }}>
                  {column.isFold && hidesEntries(sheet, column) ? (
                    <button
                      type="button"
                      aria-label={t('logs.unfold', { slot: t(sheet.slotName), range: rangeOf(column) })}
                      onClick={() => unfold(column)}
                    >
                      {rangeOf(column)}
                    </button>
                  ) : (
                    <span className={column.isFold ? 'logs-range' : undefined}>{rangeOf(column)}</span>
                  )}
                </th>
              ))}
              <td aria-hidden={columns.length > 0}>{columns.length === 0 && <small>{t('logs.empty')}</small>}</td>
            </tr>
          </thead>
          <tbody>
            {sheet.lines.map((line, i) => (
              <LogLine
                key={line.row.id}
                sheet={sheet}
                line={line}
                layout={layout}
                marked={marked}
                unfold={unfold}
                isCutOff={i > 0 && sheet.lines[i - 1]?.side !== line.side}
              />
            ))}
          </tbody>
        </table>
      </section>
      <LogsKey sheet={sheet} isWide={layout.hasWords}>
        {opened.length > 0 && (
          <button type="button" onClick={() => open([])}>
            {t('logs.fold')}
          </button>
        )}
      </LogsKey>
    </div>
  );
});

/** A fold that only snapshots reach has nothing to open. */
const hidesEntries = ({ lines }: Sheet, { from, to }: Column): boolean =>
  lines.some(({ row }) => Math.max(from, coveredIn(row)) < Math.min(to, lengthOf(row)));

/** While the table is wider than its frame, these keys scroll it. Otherwise the page takes them, to move the playhead. */
function scrollByKey(event: KeyboardEvent<HTMLElement>): void {
  const { scrollWidth, clientWidth } = event.currentTarget;
  const distances: Readonly<Record<string, number>> = {
    ArrowLeft: -clientWidth / 2,
    ArrowRight: clientWidth / 2,
    Home: -scrollWidth,
    End: scrollWidth,
  };
  const left = distances[event.key];
  if (left === undefined || scrollWidth <= clientWidth) return;
  event.preventDefault();
  event.currentTarget.scrollBy({ left });
}
