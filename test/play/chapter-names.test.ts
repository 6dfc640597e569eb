import { expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { toldRun } from '../../src/state/player/story/told-run';
import { nameOf, segmentsOf } from '../../src/ui/band/segments';
import { clusterOf } from './cluster';

it.each([
  ['servers: 5', 'Election,The result,A fault,Election,Discovery,Synchronization'],
  ['protocol: raft', 'Election timeout,Election,The result,A fault,Election,The result'],
])('with %s, phases keep their names, and outcomes are neutral until they are reached', (setup, ahead) => {
  const run = toldRun(clusterOf(setup, 'crash leader; run settled').getState());
  const segments = segmentsOf(run, run.telling.scenes.length - 1);
  const names = (era) => segments.map((segment) => nameOf({ ...segment, era }, createTranslator('en')));
  expect(names(null).join()).toBe(ahead);
  const renamed = names(null).filter((name, i) => name !== names(1)[i]);
  expect(new Set(renamed)).toEqual(new Set(['A fault', 'The result']));
});
