import { type JSX, useLayoutEffect, useMemo, useRef } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { sceneOfRow } from '../../../engine/messages/rows';
import { stepAt } from '../../../engine/runs/timeline';
import { usePlayer, useThrottledPlayer } from '../../../state/player/use-player';
import type { ViewProps } from '../../layout/box';
import type { Room } from '../../layout/use-room';
import { keepFocus } from '../fill-button';
import { type FittedStretch, fitStretch, roomAbove, rowPadding } from './fit-stretch';
import { SceneText } from './message-details';
import { MessageRow, namesWidth } from './message-row';
import type { LaidOut } from './use-message-layout';
import { headHeight, topOf } from './viewport';

/** The rows of a stretch, once the run is read up to its end. */
export function useFittedStretch(
  laidOut: LaidOut | null,
  stretch: ViewProps['stretch'],
  room: Room | null,
): FittedStretch | null {
  const [exchange, options] = [laidOut?.exchange, laidOut?.layout.sheet.options];
  // biome-ignore lint/correctness/useExhaustiveDependencies: each render has a new exchange around the same steps
  return useMemo(() => {
    if (!exchange || !options || !stretch || !room) return null;
    const range = { from: stepAt(exchange.trace, stretch.from) + 1, to: stepAt(exchange.trace, stretch.to) };
    return range.to < exchange.length ? fitStretch(exchange, options, range, room) : null;
  }, [exchange?.steps, exchange?.length, options, stretch, room]);
}

/** A stretch from its start. Its rows fill as it plays, and nothing in them moves. */
export function StretchDiagram({ rows, lanes, zoom }: FittedStretch): JSX.Element {
  const t = useWords();
  const step = useThrottledPlayer((state) => state.step);
  const isPlaying = usePlayer((state) => state.isPlaying);
  const families = usePlayer(({ entry }) => entry.portrait.families);
  const begun = rows.filter(({ heads }, i) => i === 0 || heads.some((head) => head.step <= step));
  const scroller = useRef<HTMLElement>(null);
  const before = useRef({ rows, count: begun.length });
  useLayoutEffect(() => {
    const isNew = rows !== before.current.rows;
    if (isNew || begun.length !== before.current.count)
      scroller.current?.scrollTo(0, isNew ? 0 : scroller.current.scrollHeight);
    before.current = { rows, count: begun.length };
  }, [rows, begun.length]);
  return (
    <section
      ref={scroller}
      className="messages-rows"
      aria-label={t('story.view.messages')}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it can scroll
      tabIndex={0}
      data-testid="message-rows"
      onMouseDown={keepFocus}
    >
      {begun.map((row, i) => {
        const scene = sceneOfRow(row, { playhead: step, lanePitch: lanes.pitch, boxHeight: lanes.boxHeight });
        const top = topOf(scene, lanes.pitch);
        const breaks = scene.breaks.map((each) => ({ ...each, y: Math.max(each.y, top - headHeight / 2) }));
        const width = namesWidth(scene.lanes) + row.right;
        const height = roomAbove(row) + scene.lanes.length * lanes.pitch + rowPadding;
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the rows keep their order
          <div key={i}>
            <svg
              aria-hidden="true"
              width={width * zoom}
              height={height * zoom}
              viewBox={`0 ${top - roomAbove(row)} ${width} ${height}`}
            >
              <MessageRow scene={{ ...scene, breaks }} families={families} boxHeight={lanes.boxHeight} />
            </svg>
            {!isPlaying && <SceneText scene={scene} />}
          </div>
        );
      })}
    </section>
  );
}
