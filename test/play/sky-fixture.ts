import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { currentTrace, worldAtPlayhead } from '../../src/engine/runs/selectors';
import type { PlayerState } from '../../src/state/player/contract';
import { playedRun } from '../../src/state/player/story/played-run';
import type { Measures } from '../../src/ui/layout/measures';
import type { Sky } from '../../src/ui/stage/flights';
import { placesIn } from '../../src/ui/stage/places-in';
import { IsAsking } from '../../src/ui/stage/ring';
import { sizesOf } from '../../src/ui/stage/sizes';
import { createClockSelector } from '../../src/ui/stage/use-flight-clock';
import { useRow } from '../../src/ui/stage/use-row';
import { Terms, useSky } from '../../src/ui/stage/use-sky';

/** The sky at the playhead, from the hooks of the stage. */
export function skyOf(state: PlayerState, measures: Measures, restsAt?: number, isAsking = false, terms = []): Sky {
  const [world, run, { entry }] = [worldAtPlayhead(state), playedRun(state), state];
  const places = placesIn(world, entry.story, measures);
  const [clock, end, size] = [createClockSelector()(state), currentTrace(state).head.world, sizesOf(measures).message];
  let sky: Sky;
  // biome-ignore lint/correctness/noComponentHookFactories: the test renders it once
  function Stage() {
    const row = useRow(world, places, run.telling.lanes, measures);
    sky = useSky({ world, run, clock, row, places, entry, chosen: -1, measures, end, restsAt, size });
    return null;
  }
  renderToStaticMarkup(
    createElement(IsAsking, { value: isAsking }, createElement(Terms, { value: terms }, createElement(Stage))),
  );
  return sky;
}
