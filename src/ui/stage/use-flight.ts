import { useLayoutEffect } from 'react';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { currentTrace } from '../../engine/runs/selectors';
import { instantOf } from '../../engine/runs/timeline';
import type { PlayerState } from '../../state/player/contract';
import { isMoving } from '../../state/player/playback/is-moving';
import { stagePosition, stageWorld } from '../../state/player/position';
import { usePlayerStore } from '../../state/player/use-player';
import { useReducedMotion } from '../hooks/reduced-motion';

/** Puts messages at their places at an instant. */
export type MoveFlights = (now: number, isMoving: boolean) => void;

/** Keeps the messages of a world at the playhead, in every frame. It calls `attach` after each render. */
export function useFlight(world: AnyWorld, attach: () => MoveFlights | null): void {
  const player = usePlayerStore();
  const isCalm = useReducedMotion();
  useLayoutEffect(() => {
    const moveFlights = attach();
    const move = (state: PlayerState): void => moveFlights?.(shownInstant(state, isCalm), isMoving(state) && !isCalm);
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
