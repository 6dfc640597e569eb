import { type JSX, useMemo, useRef } from 'react';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import type { ToldRun } from '../../../state/player/told-run';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { useReducedMotion } from '../../reduced-motion';
import type { Measures } from '../measures';
import { SkyHand } from '../menu/sky-hand';
import { flightsIn, textsOf } from './flights';
import { Messages } from './messages';
import type { Row, Seat } from './row';
import type { Sizes } from './sizes';
import { shownInstant, useFlight } from './use-flight';
import { waysOver } from './ways';

interface SkyProps {
  readonly world: AnyWorld;
  readonly run: ToldRun;
  readonly row: Row;
  readonly seats: readonly Seat[];
  /** How much higher than the others each card stands, as a list with spaces. */
  readonly steps: string;
  readonly sizes: Sizes;
  readonly measures: Measures;
}

/** The messages in flight, and those that wait at a cut. */
export function Sky({ world, run, row, seats, steps, sizes, measures }: SkyProps): JSX.Element {
  const story = usePlayer(({ entry }) => entry.story);
  const state = usePlayerStore().getState();
  const now = shownInstant(state, useReducedMotion() && state.isPlaying);
  const heights = useMemo(() => steps.split(' ').map(Number), [steps]);
  const wayOf = useMemo(() => waysOver(row, measures, heights), [row, measures, heights]);
  const textOf = useMemo(() => textsOf(run, seats, measures, sizes.message), [run, seats, measures, sizes]);
  const sky = { world, run, row, story, wayOf, textOf, measures, size: sizes.message };
  const { named, crowd: faint, losses } = flightsIn(sky, now);
  // While a speaker explains a sentence, a swarm of other messages would hide its own. Nobody can read them from afar.
  const isExplained = usePlayer(({ isPlaying }) => !isPlaying && measures.kind === 'projector');
  const crowd = isExplained && row.form !== 'column' && faint.length > 4 ? [] : faint;
  const group = useRef<SVGGElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const look = row.form === 'column' ? sizes.shape : sizes.faint;
  useFlight({ world, named, group, crowd, canvas, look, measures });
  return (
    <>
      <canvas ref={canvas} className="story-stage" />
      <svg className="story-stage" viewBox={`0 0 ${measures.width} ${measures.height}`} aria-hidden="true">
        <g ref={group}>
          <Messages flights={named} {...{ row, heights, now }} size={sizes.message} />
        </g>
      </svg>
      <SkyHand flights={[...named.filter(({ isFaint }) => !isFaint), ...crowd]} {...{ sky, losses }} />
    </>
  );
}
