import { type JSX, type Ref, useImperativeHandle, useRef } from 'react';
import type { Place } from '../../engine/contract/story';
import { isByHand } from '../../engine/kernel/by-hand';
import type { AnyWorld } from '../../engine/runs/any-trace';
import type { Flight } from '../../engine/story/telling';
import type { ToldRun } from '../../state/player/story/told-run';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { SkyHand } from '../actions/menu/sky-hand';
import { useReducedMotion } from '../hooks/reduced-motion';
import { late } from '../late/late';
import type { Measures } from '../layout/measures';
import { attachFlights } from '../stage/attach-flights';
import { isLargeCluster, isPainted } from '../stage/crowd';
import { CrowdCanvas } from '../stage/crowd-canvas';
import { flightsIn, type Flight as ShownFlight } from '../stage/flights';
import { LabelledWays, Messages, SmallMessages, Tails } from '../stage/messages';
import type { Row, Seat } from '../stage/row';
import type { Sizes } from '../stage/sizes';
import { shownInstant, useFlight } from '../stage/use-flight';
import { useFlightClock } from '../stage/use-flight-clock';
import { crowdLookOf, useSky } from '../stage/use-sky';
import { Wires } from '../stage/wires';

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
  /** Receives the messages that the sky has drawn. */
  readonly flightsRef: Ref<readonly ShownFlight[]>;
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
  flightsRef,
}: SkyProps): JSX.Element {
  const entry = usePlayer((state) => state.entry);
  const state = usePlayerStore().getState();
  const now = shownInstant(state, useReducedMotion() && state.isPlaying);
  const clock = useFlightClock();
  const sky = useSky({ world, run, clock, row, seats, places, entry, chosen, measures, inFlight, size: sizes.message });
  const { large, crowd: faint, heartbeats, losses } = flightsIn(sky, now);
  // While a speaker explains a sentence, a swarm of other messages would hide its own. Nobody can read them from afar.
  const isExplained = usePlayer(({ isPlaying }) => !isPlaying && measures.kind === 'projector');
  const crowd = isExplained && row.form !== 'column' && faint.length > 6 ? [] : faint;
  const group = useRef<SVGGElement>(null);
  const tails = useRef<SVGGElement>(null);
  useFlight(world, () => group.current && tails.current && attachFlights(group.current, tails.current));
  const flights = [...large, ...crowd, ...heartbeats];
  useImperativeHandle(flightsRef, () => flights);
  const look = crowdLookOf(crowd, row, sizes);
  const [drawn, painted] = isPainted(places, flights.length) ? [[], crowd] : [crowd, []];
  return (
    <>
      <svg className="story-stage" viewBox={`0 0 ${measures.width} ${measures.height}`} aria-hidden="true">
        <Wires {...sky} />
        <LabelledWays crowd={crowd} />
        <g ref={tails}>
          <Tails large={large} crowd={crowd} heartbeats={heartbeats} now={now} />
        </g>
      </svg>
      {isLargeCluster(places) && <CrowdCanvas world={world} flights={painted} look={look} measures={measures} />}
      <svg className="story-stage" viewBox={`0 0 ${measures.width} ${measures.height}`} aria-hidden="true">
        <g ref={group}>
          <SmallMessages flights={drawn} look={look} now={now} />
          <Messages large={large} heartbeats={heartbeats} now={now} size={sizes.message} />
        </g>
      </svg>
      <SkyHand flights={flights} {...{ sky, losses }} />
      {isByHand(world) && <LiveQueues scene={sky} />}
    </>
  );
}
