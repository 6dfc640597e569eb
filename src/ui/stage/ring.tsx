import { select } from 'd3-selection';
import { createContext, type JSX, type RefObject, use, useLayoutEffect } from 'react';
import type { Era, Story } from '../../engine/contract/story';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { ringsIn, type ScaledRing, shareOf } from '../../engine/story/rings';
import { textWidth } from '../../engine/text/text-width';
import type { PlayerState } from '../../state/player/contract';
import { timeLeft } from '../../state/player/playback/time-left';
import { usePlayerStore } from '../../state/player/use-player';
import { useReducedMotion } from '../hooks/reduced-motion';
import { boundTo } from './bound-to';
import type { Dial } from './dial';
import { eraClass } from './mark';
import { translateTo } from './ways';

/** Whether the stage belongs to a question that has no answer yet. A ring would tell who acts next, and when. */
export const IsAsking = createContext(false);

/** The ring that each card shows. */
export function useRings(world: AnyWorld, story: Story<ProtocolTypes>): readonly (ScaledRing | null)[] {
  const isAsking = use(IsAsking);
  return ringsIn(world, story).map((ring) => (isAsking && !ring?.isGiven ? null : ring));
}

interface RingedNameProps {
  readonly name: string;
  readonly dial: Dial;
  readonly ring: ScaledRing | null;
  readonly era: Era;
  readonly now: number;
}

/** The name of a process, and around it what is left of its timer. */
export function RingedName({ name, dial, ring, era, now }: RingedNameProps): JSX.Element {
  const { x, y, radius } = dial;
  const size = Math.min(
    Math.max(dial.nameSize ?? radius * 0.92, 15),
    (radius * (ring ? 1.45 : 2)) / textWidth(name, 1, true),
  );
  return (
    <g className={ring ? `ring ${eraClass(era)}` : undefined}>
      {ring && (
        <g transform={`${translateTo(dial)} scale(${(radius / outerRadius).toFixed(3)})`}>
          <circle className="ring-plate" r={outerRadius} />
          <path ref={boundTo(ring)} className="ring-left" d={arcOf(shareOf(ring, ring.due - now))} />
        </g>
      )}
      <text
        className="card-name"
        x={x.toFixed(1)}
        y={(y + size * 0.34).toFixed(1)}
        fontSize={size.toFixed(1)}
        textAnchor="middle"
      >
        {name}
      </text>
    </g>
  );
}

/** A ring is drawn at this size, and then scaled. */
const outerRadius = 30;
const arcRadius = 27;

/** Clockwise from the top, in whole degrees. SVG draws nothing for an arc that ends where it begins. */
export function arcOf(share: number): string {
  const degrees = Math.min(Math.ceil(share * 360), 359.9);
  if (degrees === 0) return '';
  const angle = (degrees * Math.PI) / 180;
  const end = [Math.sin(angle), -Math.cos(angle)].map((part) => (part * arcRadius).toFixed(2));
  return `M0 -${arcRadius}A${arcRadius} ${arcRadius} 0 ${Number(degrees > 180)} 1 ${end.join(' ')}`;
}

/** Keeps the rings that React has drawn at the playhead, in every frame. With less motion, they move only with a step. */
export function useRunningRings(picture: RefObject<SVGSVGElement | null>): void {
  const player = usePlayerStore();
  const isCalm = useReducedMotion();
  useLayoutEffect(() => {
    const arcs = select(picture.current).selectAll<SVGPathElement, ScaledRing>('.ring-left');
    const move = (state: PlayerState): void => {
      if (isCalm && state.isPlaying) return;
      arcs.each(function (ring) {
        const arc = arcOf(shareOf(ring, timeLeft(state, ring.owner, ring.timer) ?? 0));
        // Each change makes the browser paint the card again.
        if (arc !== select(this).attr('d')) select(this).attr('d', arc);
      });
    };
    move(player.getState());
    return player.subscribe(move);
  });
}
