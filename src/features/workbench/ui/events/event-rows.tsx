import {
  type JSX,
  type KeyboardEvent,
  type MouseEvent,
  type RefObject,
  useEffect,
  useEffectEvent,
  useRef,
  useState,
} from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { instant, type StepIndex } from '../../../../engine/kernel/ids';
import { at, last } from '../../../../engine/kernel/vector';
import { currentTrace } from '../../../../engine/runs/selectors';
import { usePlayer, useThrottledPlayer } from '../../../../state/player/use-player';
import { timeText } from '../../../../ui/panels/time-text';
import { useViewport } from '../../../../ui/panels/use-viewport';
import { mostRows, rowWindow, scrollToRow, type Viewport } from '../../../../ui/panels/windowing';
import { EventRow } from './event-row';
import { type Cursor, cursorAfterKey } from './list-cursor';
import { rowAtStep } from './step-filter';

/** The next steps stay visible while the playhead moves down the list. */
const rowsAhead = 2;

/** Renders only the visible rows. Keys move a cursor through them. */
export function EventRows({ rows }: { readonly rows: readonly StepIndex[] }): JSX.Element {
  const t = useWords();
  const { steps } = useThrottledPlayer(currentTrace);
  const seekStep = usePlayer((state) => state.seekStep);
  const now = useThrottledPlayer((state) => state.step);
  const playheadRow = rowAtStep(rows, now);
  const scroller = useRef<HTMLDivElement>(null);
  const viewport: Viewport = { ...useViewport(scroller), count: rows.length };
  const [moved, setMoved] = useState<Cursor | null>(null);
  useFollowing(scroller, viewport, playheadRow);
  // The cursor stays where the user has moved it until the playhead moves.
  const cursor = moved !== null && moved.leftAt === playheadRow ? Math.min(moved.row, rows.length - 1) : playheadRow;

  const seekRow = (row: number): void => {
    const step = rows[row];
    if (step !== undefined) seekStep(step);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter') return seekRow(cursor);
    const page = Math.max(1, Math.floor(viewport.height / viewport.rowHeight) - 2);
    const row = cursorAfterKey(event, { row: cursor, count: rows.length, page });
    if (row === null) return;
    // The page must not handle this key too, for example to jump to the next chapter.
    event.preventDefault();
    event.stopPropagation();
    setMoved({ row, leftAt: playheadRow });
    scrollIntoView(scroller.current, viewport, row, 0);
  };
  const onClick = ({ target }: MouseEvent): void => {
    const row = target instanceof Element ? target.closest('[data-row]') : null;
    if (row !== null) seekRow(Number(row.getAttribute('data-row')));
  };

  const { first, end, offset } = rowWindow(viewport);
  const slots = mostRows(viewport);
  const timeWidth = timeText(last(steps)?.at ?? instant(0)).length;
  return (
    <div
      className="events-rows"
      ref={scroller}
      role="listbox"
      tabIndex={0}
      aria-label={t('events.title')}
      aria-activedescendant={cursor >= first && cursor < end ? `event-row-${cursor}` : undefined}
      onKeyDown={onKeyDown}
      onClick={onClick}
    >
      {rows.length === 0 ? <p>{t('events.empty')}</p> : null}
      <div role="none" style={{ paddingTop: offset, paddingBottom: (rows.length - end) * viewport.rowHeight }}>
        {rows.slice(first, end).map((index, position) => {
          const row = first + position;
          const step = at(steps, index);
          return step === undefined ? null : (
            <EventRow
              // Reuse the row that leaves at one end for the row that appears at the other.
              key={row % slots}
              row={row}
              count={rows.length}
              height={viewport.rowHeight}
              step={step}
              timeWidth={timeWidth}
              side={Math.sign(index - now)}
              isCursor={row === cursor}
            />
          );
        })}
      </div>
    </div>
  );
}

/** Scrolls to the playhead when it moves, but not while the user scrolls. */
function useFollowing(scroller: RefObject<HTMLElement | null>, viewport: Viewport, playheadRow: number): void {
  const { height, count } = viewport;
  // An event, because a change of the viewport alone must not scroll the list.
  const follow = useEffectEvent((row: number) => scrollIntoView(scroller.current, viewport, row, rowsAhead));
  useEffect(() => {
    // Before the first row, the list begins at its top.
    if (height > 0 && count > 0) follow(Math.max(0, playheadRow));
  }, [playheadRow, height, count]);
}

function scrollIntoView(element: HTMLElement | null, viewport: Viewport, row: number, margin: number): void {
  const wanted = scrollToRow(viewport, row, margin);
  if (element !== null && wanted !== viewport.scrollTop) element.scrollTop = wanted;
}
