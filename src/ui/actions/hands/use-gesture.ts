import { type D3DragEvent, drag } from 'd3-drag';
import { selectAll } from 'd3-selection';
import { type RefObject, useEffect, useEffectEvent, useState } from 'react';
import { usePlayerStore } from '../../../state/player/use-player';
import { bindKeys } from '../../keys/key-scopes';
import type { Row } from '../../stage/row';
import type { Point } from '../../stage/ways';
import { holdTime } from '../menu/use-still-time';

/** A movement of the mouse or of a finger, in design units. */
export interface Gesture {
  readonly from: Point;
  readonly to: Point;
  /** The card that it carries. Null for a stroke. */
  readonly card: Element | null;
}

interface GestureOptions {
  /** It has the corner and the width of the stage, and is a sibling of its other parts. */
  readonly cover: RefObject<HTMLElement | null>;
  readonly row: Row;
  /** The width of the stage in design units. */
  readonly width: number;
  finish(gesture: Gesture): void;
}

type Dragging = D3DragEvent<Element, unknown, Point>;

/** Shorter movements are clicks. In pixels. */
const slack = 8;

/**
 * Follows strokes that begin in the sky or in a gap, and cards once there is a cut. The run pauses during a gesture, and Escape
 * cancels it.
 */
export function useGesture({ cover, row, width, finish }: GestureOptions): Gesture | null {
  const player = usePlayerStore();
  const [gesture, setGesture] = useState<Gesture | null>(null);
  const onFinish = useEffectEvent(finish);
  useEffect(() => {
    const area = cover.current;
    if (area?.parentElement == null) return;
    let cancel = (): void => undefined;
    function begin(this: Element, press: Dragging): void {
      const scale = width / (area?.clientWidth || width);
      const inUnits = ({ x, y }: Point): Point => ({ x: x * scale, y: y * scale });
      const card = this.closest('.card');
      const ended = new AbortController();
      let [present, goOn]: [Gesture | null, (() => void) | null] = [null, null];
      cancel = () => {
        if (ended.signal.aborted) return;
        ended.abort();
        setGesture(null);
        goOn?.();
      };
      ended.signal.addEventListener('abort', bindKeys('gesture', { Escape: cancel }));
      press.on('drag', (move: Dragging) => {
        if (ended.signal.aborted || (present === null && Math.hypot(move.x - press.x, move.y - press.y) < slack))
          return;
        goOn ??= holdTime(player);
        present = { from: inUnits(press), to: inUnits(move), card };
        setGesture(present);
      });
      press.on('end', ({ sourceEvent }: Dragging) => {
        if (present !== null && !ended.signal.aborted && sourceEvent.type !== 'touchcancel') onFinish(present);
        cancel();
      });
    }
    const dragging = drag<Element, unknown>()
      .container(area)
      .clickDistance(slack)
      .filter((event: MouseEvent | TouchEvent) => area.offsetParent !== null && isFree(event))
      .on('start', begin);
    const parts = area.parentElement.querySelectorAll(`.sky-ground, .scissors${row.cuts.length > 0 ? ', .card' : ''}`);
    const handles = selectAll<Element, unknown>(parts).call(dragging);
    // D3 would keep two fingers from zooming the page.
    handles.style('touch-action', null).filter('.card').attr('style', null);
    const letZoom = (event: TouchEvent): void => {
      if (event.touches.length === 1) return;
      event.stopImmediatePropagation();
      cancel();
    };
    handles.on('touchmove.zoom', letZoom, { capture: true, passive: true });
    return () => {
      cancel();
      handles.on('.drag .zoom', null);
    };
  }, [cover, row, width, player]);
  return gesture;
}

/** Whether a press can begin a gesture: it is the main button or the only finger, and it has not taken a message. */
const isFree = (event: MouseEvent | TouchEvent): boolean =>
  ('touches' in event ? event.touches.length === 1 : event.button === 0 && !event.ctrlKey) &&
  !(event.target instanceof Element && event.target.closest('[data-pressed]'));
