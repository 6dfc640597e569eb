import { select } from 'd3-selection';
import { type RefObject, useLayoutEffect, useRef } from 'react';
import { usePlayerStore } from '../../../state/player/use-player';
import { useReducedMotion } from '../../hooks/reduced-motion';
import type { FigureNow } from './figure-now';
import { written } from './geometry';
import { advanced, hasArrived, type Journey, journeysTo, offsetOf } from './journeys';

/** React draws each token on its seat. This moves it there, in the animation loop of the player. */
export function useTravel(picture: RefObject<SVGSVGElement | null>, figures: readonly FigureNow[]): void {
  const player = usePlayerStore();
  const isCalm = useReducedMotion();
  const journeys = useRef<readonly Journey[]>([]);
  useLayoutEffect(() => {
    journeys.current = journeysTo(figures, isCalm ? [] : journeys.current);
    const tokens = select(picture.current).selectAll('.states-token');
    const move = (elapsedMs: number): boolean => {
      const { isPlaying, speed } = player.getState();
      journeys.current = journeys.current.map((journey) => advanced(journey, elapsedMs * (isPlaying ? speed : 1)));
      tokens
        .data(journeys.current)
        .attr('transform', (journey) => (hasArrived(journey) ? null : `translate(${written(offsetOf(journey))})`));
      return !journeys.current.every(hasArrived);
    };
    return move(0) ? player.getState().animate(move) : undefined;
  }, [player, picture, figures, isCalm]);
}
