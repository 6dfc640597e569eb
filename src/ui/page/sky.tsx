import { type JSX, useMemo, useRef } from 'react';
import type { Place } from '../../engine/contract/story';
import { useWords } from '../../engine/i18n/use-words';
import { isByHand } from '../../engine/kernel/by-hand';
import type { AnyWorld } from '../../engine/runs/any-trace';
import type { Flight } from '../../engine/story/telling';
import type { ToldRun } from '../../state/player/story/told-run';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { SkyHand } from '../actions/menu/sky-hand';
import { useReducedMotion } from '../hooks/reduced-motion';
import { late } from '../late/late';
import type { Measures } from '../layout/measures';
import { CausePointer } from '../stage/cause-box';
import { clearOfCause } from '../stage/clear-of-cause';
import { flightsIn, isSwarm, textsOf } from '../stage/flights';
import { LabelledWays, Messages, Tails } from '../stage/messages';
import type { PlacedCause } from '../stage/place-cause';
import type { Row, Seat } from '../stage/row';
import type { Sizes } from '../stage/sizes';
import { shownInstant, useFlight } from '../stage/use-flight';
import { useFlightClock } from '../stage/use-flight-clock';
import { waysOver } from '../stage/ways';
import { Wires } from '../stage/wires';
import { wiresIn } from '../stage/wires-in';

const LiveQueues = late(async () => (await import('../actions/by-hand/live-queues')).LiveQueues);

interface SkyProps {
  readonly world: AnyWorld;
  readonly run: ToldRun;
  readonly row: Row;
  readonly seats: readonly Seat[];
  readonly places: readonly Place[];
  /** The position of the chosen process, or -1. */
  readonly chosen: number;
  readonly sizes: Sizes;
  readonly measures: Measures;
  readonly inFlight: readonly Flight[] | undefined;
  readonly cause: PlacedCause | null;
}

/** The wires, the messages in flight, and those that wait at a cut. */
export function Sky({
  world,
  run,
  row,
  seats,
  places,
  chosen,
  sizes,
  measures,
  inFlight,
  cause,
}: SkyProps): JSX.Element {
  const words = useWords();
  const entry = usePlayer((state) => state.entry);
  const state = usePlayerStore().getState();
  const now = shownInstant(state, useReducedMotion() && state.isPlaying);
  const wayOf = useMemo(() => waysOver(row, measures), [row, measures]);
  const clock = useFlightClock();
  const textOf = useMemo(
    () => textsOf(run, seats, measures, words, inFlight, clock),
    [run, seats, measures, words, inFlight, clock],
  );
  const wires = wiresIn({ world, chosen }, entry.story, places);
  const sky = { world, run, clock, row, entry, wires, chosen, wayOf, textOf, measures, words, size: sizes.message };
  const { large: flying, crowd: faint, heartbeats, losses } = flightsIn(sky, now);
  const isStill = usePlayer(({ isPlaying }) => !isPlaying && cause !== null);
  const large = isStill ? clearOfCause(flying, cause, now, sizes.message) : flying;
  // While a speaker explains a sentence, a swarm of other messages would hide its own. Nobody can read them from afar.
  const isExplained = usePlayer(({ isPlaying }) => !isPlaying && measures.kind === 'projector');
  const crowd = isExplained && row.form !== 'column' && faint.length > 6 ? [] : faint;
  const group = useRef<SVGGElement>(null);
  const tails = useRef<SVGGElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const look = row.form === 'column' || isSwarm(crowd) ? sizes.shape : sizes.faint;
  useFlight({ world, group, tails, crowd, canvas, look, measures });
  return (
    <>
      <svg className="story-stage" viewBox={`0 0 ${measures.width} ${measures.height}`} aria-hidden="true">
        <Wires {...sky} />
        <CausePointer cause={cause} />
        <LabelledWays crowd={crowd} />
        <g ref={tails}>
          <Tails large={large} crowd={crowd} heartbeats={heartbeats} now={now} />
        </g>
      </svg>
      <canvas ref={canvas} className="story-stage" />
      <svg className="story-stage" viewBox={`0 0 ${measures.width} ${measures.height}`} aria-hidden="true">
        <g ref={group}>
          <Messages large={large} heartbeats={heartbeats} now={now} size={sizes.message} />
        </g>
      </svg>
      <SkyHand flights={[...large, ...crowd, ...heartbeats]} {...{ sky, losses }} />
      {isByHand(world) && <LiveQueues scene={sky} />}
    </>
  );
}
