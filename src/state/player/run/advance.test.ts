import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { begin } from '../../../engine/kernel/run';
import type { Place } from '../../../engine/runs/place-at';
import { beforeFirst, instantOf } from '../../../engine/runs/timeline';
import { entry } from '../player-fixture';
import { advance, nextPlace } from './advance';

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

const cluster = entry.dialect.readSetup({ servers: 3 });
if (!cluster.ok) throw new Error('a cluster of three servers is possible');
const first = begin(entry.protocol, cluster.value);

function drawnOut(place: Place): Place {
  const next = nextPlace(place.trace, place.step);
  if (typeof next === 'string') throw new Error('servers always have something to come');
  return next;
}

/** Extends a run and returns its last version. Only the weak reference points to the version in the middle. */
function drawnOutBy(steps: number): { readonly end: Place; readonly middle: WeakRef<object> } {
  let place: Place = { trace: first, playhead: instantOf(first, beforeFirst), step: beforeFirst };
  for (let i = 0; i < steps / 2; i++) place = drawnOut(place);
  const middle = new WeakRef<object>(place.trace);
  for (let i = 0; i < steps / 2; i++) place = drawnOut(place);
  return { end: place, middle };
}

it('runs that move together share one pace', () => {
  const place: Place = { trace: first, playhead: instantOf(first, beforeFirst), step: beforeFirst };
  // The servers start a microsecond after the beginning; then nothing happens for a while.
  const started = drawnOut(drawnOut(drawnOut(place)));
  const { places } = advance([started, started], 3, { paceOf: () => 10, isStop: () => false });
  expect(places.map(({ playhead }) => playhead - started.playhead)).toEqual([30, 30]);
});

it('a run computes each new step only once', () => {
  const place: Place = { trace: first, playhead: instantOf(first, beforeFirst), step: beforeFirst };
  expect(drawnOut(place).trace).toBe(drawnOut(place).trace);
});

it('a paused run stays cached while another one moves', () => {
  const place: Place = { trace: first, playhead: instantOf(first, beforeFirst), step: beforeFirst };
  const resting = drawnOut(place);
  const known = drawnOut(resting).trace;
  let moving = drawnOut(resting);
  for (let i = 0; i < 5; i++) {
    expect(drawnOut(resting).trace).toBe(known);
    moving = drawnOut(moving);
  }
});

it('an old trace does not keep later versions in memory', async () => {
  const { end, middle } = drawnOutBy(200);
  // JavaScript keeps the target of a new weak reference alive until the end of the current turn.
  await new Promise((resolve) => setTimeout(resolve));
  collectGarbage();
  expect(first.steps.length).toBe(0);
  expect(end.trace.steps.length).toBe(200);
  expect(middle.deref()).toBeUndefined();
});
