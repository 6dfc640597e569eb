import { type RefObject, useLayoutEffect } from 'react';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import type { PlayerState } from '../../../state/player/contract';
import { usePlayerStore } from '../../../state/player/use-player';
import { useReducedMotion } from '../../reduced-motion';
import type { Measures } from '../measures';
import { attachCrowd, type CrowdLook } from './crowd';
import type { Flight } from './flights';
import { attachFlights } from './messages';

interface Motion {
  readonly world: AnyWorld;
  /** Messages with text. React draws them in the group. */
  readonly named: readonly Flight[];
  readonly group: RefObject<SVGGElement | null>;
  /** All others. They are painted on the canvas. */
  readonly crowd: readonly Flight[];
  readonly canvas: RefObject<HTMLCanvasElement | null>;
  readonly look: CrowdLook;
  readonly measures: Measures;
}

/** Keeps the messages at the playhead, in every frame. */
export function useFlight({ world, named, group, crowd, canvas, look, measures }: Motion): void {
  const player = usePlayerStore();
  const isCalm = useReducedMotion();
  useLayoutEffect(() => {
    const paint = canvas.current === null ? null : attachCrowd(canvas.current, crowd, look, measures);
    const moveNamed = group.current === null || named.length === 0 ? null : attachFlights(group.current);
    const move = (state: PlayerState): void => {
      const now = shownInstant(state, isCalm);
      paint?.(now);
      moveNamed?.(now, state.isPlaying && !isCalm);
    };
    move(player.getState());
    return player.subscribe((state) => {
      // A new step brings new flights, and React has not drawn them yet.
      if (worldAtPlayhead(state) === world) move(state);
    });
  }, [player, world, named, group, crowd, canvas, look, measures, isCalm]);
}

/** If the reader prefers less motion, messages stay where they were at the last step. */
export const shownInstant = (state: PlayerState, isCalm: boolean): number =>
  isCalm ? instantOf(currentTrace(state), state.step) : state.playhead;
