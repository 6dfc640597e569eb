import { type RefObject, useLayoutEffect } from 'react';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { currentTrace } from '../../engine/runs/selectors';
import { instantOf } from '../../engine/runs/timeline';
import type { PlayerState } from '../../state/player/contract';
import { isMoving } from '../../state/player/playback/is-moving';
import { stagePosition, stageWorld } from '../../state/player/position';
import { usePlayerStore } from '../../state/player/use-player';
import { useReducedMotion } from '../hooks/reduced-motion';
import type { Measures } from '../layout/measures';
import { attachCrowd, type CrowdLook } from './crowd';
import type { Flight } from './flights';
import { attachFlights } from './messages';

interface Motion {
  readonly world: AnyWorld;
  /** It has what React has drawn. */
  readonly group: RefObject<SVGGElement | null>;
  readonly tails: RefObject<SVGGElement | null>;
  /** The small messages. They are painted on the canvas. */
  readonly crowd: readonly Flight[];
  readonly canvas: RefObject<HTMLCanvasElement | null>;
  readonly look: CrowdLook;
  readonly measures: Measures;
}

/** Keeps the messages at the playhead, in every frame. */
export function useFlight({ world, group, tails, crowd, canvas, look, measures }: Motion): void {
  const player = usePlayerStore();
  const isCalm = useReducedMotion();
  useLayoutEffect(() => {
    const paint = canvas.current === null ? null : attachCrowd(canvas.current, crowd, look, measures);
    const moveNamed = group.current && tails.current && attachFlights(group.current, tails.current);
    const move = (state: PlayerState): void => {
      const now = shownInstant(state, isCalm);
      paint?.(now);
      moveNamed?.(now, isMoving(state) && !isCalm);
    };
    move(player.getState());
    return player.subscribe((state) => {
      // A new step brings new flights, and React has not drawn them yet.
      if (stageWorld(state) === world) move(state);
    });
  });
}

/** If the reader prefers less motion, messages stay where they were at the last step. */
export const shownInstant = (state: PlayerState, isCalm: boolean): number =>
  isCalm ? instantOf(currentTrace(stagePosition(state)), stagePosition(state).step) : stagePosition(state).playhead;
