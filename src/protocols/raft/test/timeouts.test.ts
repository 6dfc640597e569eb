import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { shippedScenarios } from '../../../cli/shipped';
import type { Trace } from '../../../engine/kernel/trace';
import { toArray } from '../../../engine/kernel/vector';
import type { Raft } from '../model/state';
import { played } from './played';

const shipped = shippedScenarios().filter(({ path }) => /protocols[/\\]raft[/\\]/.test(path));

it.each(shipped)('$id lets a server wait for its timeout before it replaces a leader', ({ path }) => {
  expect(hurriedElections(played(readFileSync(path, 'utf8')))).toEqual([]);
});

/** The elections that begin before the configured timeout. The first one may, because nobody has led yet. */
function hurriedElections({ setup, steps }: Trace<Raft>): readonly string[] {
  const started = new Map<number, number>();
  let hasLed = false;
  return toArray(steps).flatMap(({ occurrence, effects, at }) => {
    const process = occurrence.type === 'event' ? occurrence.process : 0;
    const waited = (at - (started.get(process) ?? 0)) / 1000;
    const isTimeout =
      occurrence.type === 'event' && occurrence.event.kind === 'timer' && occurrence.event.timer === 'electionTimeout';
    if (effects.some((effect) => effect.type === 'startTimer' && effect.timer === 'electionTimeout'))
      started.set(process, at);
    hasLed ||= effects.some((effect) => effect.type === 'reach' && effect.milestone === 'leaderElected');
    return isTimeout && hasLed && waited < setup.config.electionTimeout[0] ? [`S${process} waited ${waited} ms`] : [];
  });
}
