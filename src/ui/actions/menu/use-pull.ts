import { type HTMLAttributes, type PointerEvent, useRef, useState } from 'react';
import { isResumable } from '../../../state/player/playback/is-moving';
import { usePlayerStore } from '../../../state/player/use-player';
import type { Point } from '../../stage/ways';
import { type Pull, pullOf } from './pull';
import type { Target } from './targets';

/** A message in the hand of the user: where it is, and what happens if the user lets go. */
interface Pulling {
  readonly target: Target;
  readonly at: Point;
  readonly pull: Pull | null;
}

interface Press {
  readonly target: Target;
  readonly from: Point;
  readonly wasPlaying: boolean;
}

interface PullOptions {
  /** The width of the page in design units. */
  readonly width: number;
  readonly canDrag: boolean;
  find(at: Point): Target | null;
  /** The pointer is over a message. */
  point(target: Target): void;
  finish(pulling: Pulling): void;
  click(): void;
}

/** Shorter movements are clicks. */
const slack = 5;

/** Drags a message. The run pauses during the drag, and Escape cancels it. */
export function usePull({ width, canDrag, find, point, finish, click }: PullOptions): {
  readonly pulling: Pulling | null;
  readonly handlers: HTMLAttributes<HTMLElement>;
} {
  const player = usePlayerStore();
  const press = useRef<Press | null>(null);
  const isClick = useRef(false);
  const [pulling, setPulling] = useState<Pulling | null>(null);
  const placeOf = ({ clientX, clientY, currentTarget }: PointerEvent<HTMLElement>): Point => {
    const { left, top, width: pixels } = currentTarget.getBoundingClientRect();
    return { x: ((clientX - left) * width) / pixels, y: ((clientY - top) * width) / pixels };
  };
  const end = (): void => {
    if (pulling !== null && press.current?.wasPlaying) player.getState().play();
    press.current = null;
    setPulling(null);
  };
  const drag = (event: PointerEvent<HTMLElement>, { target, from }: Press): void => {
    const at = placeOf(event);
    const moved = { x: at.x - from.x, y: at.y - from.y };
    if (pulling === null && Math.hypot(moved.x, moved.y) < slack) return;
    if (pulling === null) {
      isClick.current = false;
      event.currentTarget.setPointerCapture(event.pointerId);
      // Escape reaches us only if the focus is here.
      event.currentTarget.querySelector('button')?.focus();
      player.getState().pause();
    }
    setPulling({ target, at, pull: pullOf(moved, target.direction, target.isHeld) });
  };
  return {
    pulling,
    handlers: {
      onPointerDown: (event) => {
        const from = placeOf(event);
        const target = event.button === 0 && event.isPrimary ? find(from) : null;
        isClick.current = target !== null;
        press.current =
          target === null || !canDrag ? null : { target, from, wasPlaying: isResumable(player.getState()) };
        // Otherwise the same movement could also be a stroke that cuts the network.
        event.currentTarget.toggleAttribute('data-pressed', target !== null);
        if (target !== null) point(target);
      },
      onPointerMove: (event) => {
        if (press.current !== null) return drag(event, press.current);
        const target = event.pointerType === 'mouse' ? find(placeOf(event)) : null;
        if (target !== null) point(target);
      },
      onPointerUp: () => {
        if (pulling !== null) finish(pulling);
        end();
      },
      onPointerCancel: end,
      onKeyDown: (event) => {
        if (event.key !== 'Escape' || pulling === null) return;
        event.stopPropagation();
        end();
      },
      // The button moves to the message when the pointer goes down, so it may miss the click. Enter has no `detail`.
      onClick: ({ detail }) => (detail === 0 || isClick.current) && click(),
    },
  };
}
