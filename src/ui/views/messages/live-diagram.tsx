import { type JSX, type KeyboardEvent, type MouseEvent, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { causesOf } from '../../../engine/messages/causes';
import { nextArrowStep, xOfStep } from '../../../engine/messages/layout';
import { sceneOf } from '../../../engine/messages/scene';
import type { Lane } from '../../../engine/messages/scene-types';
import { currentTrace } from '../../../engine/runs/selectors';
import { isMoving } from '../../../state/player/playback/is-moving';
import { usePlayer, useThrottledPlayer } from '../../../state/player/use-player';
import { useKeys } from '../../keys/use-keys';
import { keepFocus } from '../fill-button';
import { changeLaneChoice, laneChoiceOf } from './lane-choice';
import { MessageDetails, SceneText } from './message-details';
import { Durations, LanesDrawing, namesWidth } from './message-row';
import { type Picked, pickAt } from './pick';
import { ems, longestGlide, useGlide } from './use-glide';
import { useLeftEdge } from './use-left-edge';
import type { LaidOut } from './use-message-layout';
import { useScrolling } from './use-scrolling';
import { fitLanes, headHeight, topOf } from './viewport';

interface LiveDiagramProps extends LaidOut {
  /** In the units of the diagram. One of them has `zoom` pixels. */
  readonly width: number;
  readonly height: number;
  readonly zoom: number;
}

/** The fields of a message stand beside the lanes, or in a narrow view below them. There, many fields grow over the lanes. */
const details = { width: 210, height: 124, besideFrom: 520 };

/** The part of the diagram that is in sight. */
export function LiveDiagram({ exchange, layout, laneCount, width, height, zoom }: LiveDiagramProps): JSX.Element {
  const t = useWords();
  const step = useThrottledPlayer((state) => state.step);
  const isPlaying = usePlayer((state) => state.isPlaying);
  const seekStep = usePlayer((state) => state.seekStep);
  const families = usePlayer(({ entry }) => entry.portrait.families);
  const [picked, setPicked] = useState<Picked | null>(null);
  if (picked !== null && picked.step !== step) setPicked(null);
  const lit = useMemo(() => (picked === null ? undefined : causesOf(exchange, picked.step)), [exchange, picked]);

  const isWide = width >= details.besideFrom;
  const names = namesWidth(exchange.trace.setup.processes);
  const inSight = Math.max(1, width - names - (picked && isWide ? details.width : 0));
  const room = height - headHeight - (picked && !isWide ? details.height : 0);
  const lanes = fitLanes(laneCount, room);
  const { left, scrollBy, holdFor } = useLeftEdge(layout, step, inSight, usePlayer(isMoving));
  const [from, drawnWidth] = [left - longestGlide, inSight + longestGlide];
  const scene = sceneOf(layout, {
    left: Math.max(0, from),
    right: left + inSight,
    playhead: step,
    lanePitch: lanes.pitch,
    boxHeight: lanes.boxHeight,
  });
  const top = topOf(scene, lanes.pitch);

  const scroller = useRef<HTMLDivElement>(null);
  const picture = useRef<HTMLDivElement>(null);
  const dragging = useScrolling(scroller, (pixels) => scrollBy(pixels / zoom));
  useGlide(picture, left, step, zoom);
  // While the run plays, each step has another lane, and following them would shake the picture.
  const acting =
    isPlaying || lanes.height <= room + 1
      ? -1
      : scene.lanes.findIndex(({ process }) => process === exchange.steps[step]?.process);
  useLayoutEffect(() => {
    if (acting < 0 || scroller.current === null) return;
    const [highest, lowest] = [acting * lanes.pitch * zoom, ((acting + 1) * lanes.pitch - room) * zoom];
    scroller.current.scrollTop = Math.min(highest, Math.max(lowest, scroller.current.scrollTop));
  }, [acting, lanes.pitch, room, zoom]);

  const pick = (wanted: Picked | null): void => {
    if (wanted !== null) seekStep(wanted.step);
    setPicked(wanted);
  };
  const click = ({ clientX, clientY, currentTarget }: MouseEvent): void => {
    const corner = currentTarget.getBoundingClientRect();
    const hit = pickAt(scene, from + (clientX - corner.left) / zoom, top + (clientY - corner.top) / zoom);
    if (hit !== null) holdFor(hit.step);
    pick(hit);
  };
  const press = (event: KeyboardEvent): void => {
    const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
    if (!key.startsWith('Arrow') || altKey || ctrlKey || metaKey || shiftKey) return;
    event.preventDefault();
    const way = key === 'ArrowRight' || key === 'ArrowDown' ? 1 : -1;
    if (key === 'ArrowLeft' || key === 'ArrowRight') return scrollBy((way * inSight) / 3);
    const next = nextArrowStep(layout, step, way);
    if (next !== null) pick({ step: next });
  };
  useKeys('menu', picked === null ? {} : { Escape: () => pick(null) });

  return (
    <>
      <svg
        aria-hidden="true"
        style={{ marginLeft: ems(names), width: ems(inSight), height: ems(headHeight) }}
        viewBox={`${left} 0 ${inSight} ${headHeight}`}
      >
        <Durations breaks={scene.breaks.map((each) => ({ ...each, y: headHeight / 2 }))} />
      </svg>
      <div
        ref={scroller}
        className="messages-lanes"
        style={{ width: ems(names + inSight), height: ems(room + 1) }}
        {...dragging}
      >
        <LaneNames lanes={scene.lanes} width={names} pitch={lanes.pitch} />
        <div
          className="messages-window"
          role="application"
          aria-label={t('messages.diagram')}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: it has keys of its own
          tabIndex={0}
          data-testid="message-diagram"
          data-step={step}
          onKeyDown={press}
          onMouseDown={keepFocus}
        >
          <div ref={picture} aria-hidden="true" style={{ marginLeft: ems(-longestGlide) }} onClick={click}>
            <svg
              role="presentation"
              style={{ width: ems(drawnWidth), height: ems(lanes.height) }}
              viewBox={`${from} ${top} ${drawnWidth} ${lanes.height}`}
            >
              <path
                d={`M${xOfStep(layout, step) + 3} ${top}v${lanes.height}`}
                stroke="var(--ink-dim)"
                strokeWidth={1.2}
              />
              <LanesDrawing scene={scene} families={families} boxHeight={lanes.boxHeight} lit={lit} />
            </svg>
          </div>
        </div>
      </div>
      <div
        className="messages-aside"
        aria-live="polite"
        style={isWide ? { width: ems(details.width), top: 0 } : { minHeight: ems(details.height) }}
      >
        {picked && <MessageDetails exchange={exchange} picked={picked} close={() => pick(null)} />}
      </div>
      {!isPlaying && <SceneText scene={scene} />}
    </>
  );
}

interface LaneNamesProps {
  readonly lanes: readonly Lane[];
  readonly width: number;
  readonly pitch: number;
}

/** Each name hides its lane, unless it is the last. */
function LaneNames({ lanes, width, pitch }: LaneNamesProps): JSX.Element {
  const t = useWords();
  const setup = usePlayer((state) => currentTrace(state).setup);
  return (
    <div className="messages-names" style={{ width: ems(width), gridAutoRows: ems(pitch) }}>
      {lanes.map(({ process, name }) => (
        <button
          key={process}
          type="button"
          disabled={lanes.length === 1}
          aria-label={t('messages.hide', { name })}
          title={t('messages.hide', { name })}
          onMouseDown={keepFocus}
          onClick={() => changeLaneChoice(setup, { hidden: [...laneChoiceOf(setup).hidden, process] })}
        >
          {name}
        </button>
      ))}
    </div>
  );
}
