import { type Selection, select } from 'd3-selection';
import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { Place } from '../../engine/contract/story';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { stagePosition } from '../../state/player/position';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { useReducedMotion } from '../hooks/reduced-motion';
import { type Arrival, advanced, arrivalsAfter, type CardMark, type DrawnCard, poseOf } from './arrivals';
import { deliveryTo } from './delivery';
import type { Flight } from './flights';
import type { Sizes } from './sizes';
import { translateTo } from './ways';

interface Stage {
  readonly world: AnyWorld;
  readonly places: readonly Place[];
  readonly sizes: Sizes;
  /** The messages that the sky has drawn for this world. */
  readonly flights: RefObject<readonly Flight[] | null>;
}

/** What the stage showed at one render. */
interface Drawn {
  readonly world: AnyWorld;
  readonly step: number;
  readonly branch: number;
  readonly seeks: number;
  readonly cards: readonly DrawnCard[];
  readonly flights: readonly Flight[];
}

/**
 * Moves each new entry from its message into memory and on to the disk, and lets it swell when it is committed. React draws the
 * final state, so a seek, a step back and reduced motion only have to drop these motions.
 */
export function useArrivals(picture: RefObject<SVGSVGElement | null>, { world, places, sizes, flights }: Stage): void {
  const player = usePlayerStore();
  const seeks = usePlayer((state) => state.seeks);
  const isCalm = useReducedMotion();
  const drawn = useRef<Drawn | null>(null);
  /** One list for each card. */
  const arrivals = useRef<readonly (readonly Arrival[])[]>([]);
  useLayoutEffect(() => {
    const state = player.getState();
    const elements = select(picture.current).selectAll<SVGGElement, unknown>('.card').nodes();
    const marks = elements.map((card) => select(card).selectAll<SVGGElement, CardMark>('.card-mark'));
    const cards = places.map((place, i) => ({ place, marks: marks[i]?.data() ?? [] }));
    const { step } = stagePosition(state);
    const now = { world, step, branch: state.branch, seeks, cards, flights: flights.current ?? [] };
    const before = drawn.current;
    drawn.current = now;
    if (before === null || isCalm || isJump(before, now)) arrivals.current = [];
    else if (step > before.step) arrivals.current = arrivalsBetween(before, now, arrivals.current, sizes);

    const move = (elapsedMs: number): boolean => {
      const { isPlaying, speed } = player.getState();
      arrivals.current = arrivals.current.map((each) => advanced(each, elapsedMs * (isPlaying ? speed : 1)));
      for (const [i, selection] of marks.entries()) moveMarks(selection, arrivals.current[i] ?? []);
      return arrivals.current.some(({ length }) => length > 0);
    };
    return move(0) ? state.animate(move) : undefined;
  });
}

const isJump = (before: Drawn, now: Drawn): boolean =>
  now.seeks !== before.seeks ||
  now.step < before.step ||
  now.branch !== before.branch ||
  now.world.setup !== before.world.setup;

const arrivalsBetween = (
  earlier: Drawn,
  { world, cards }: Drawn,
  running: readonly (readonly Arrival[])[],
  sizes: Sizes,
): readonly (readonly Arrival[])[] =>
  world.processes.map(({ id }, i) => {
    const [before, after] = [earlier.cards[i], cards[i]];
    if (before === undefined || after === undefined) return [];
    const delivery = deliveryTo(id, earlier.flights, { from: earlier.world.now, to: world.now }, sizes);
    return arrivalsAfter(running[i] ?? [], { before, after }, delivery);
  });

function moveMarks(marks: Selection<SVGGElement, CardMark, SVGGElement, unknown>, arrivals: readonly Arrival[]): void {
  marks.attr('transform', (mark) => {
    const pose = poseOf(mark, arrivals);
    if (pose === mark) return null;
    return `${translateTo({ x: pose.x - mark.x, y: pose.y - mark.y })} scale(${(pose.height / mark.height).toFixed(3)})`;
  });
}
