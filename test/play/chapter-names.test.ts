import { expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { notedIn } from '../../src/state/page/talk/speaker-notes';
import { toldRun } from '../../src/state/player/story/told-run';
import { nameOf, segmentsOf } from '../../src/ui/band/segments';
import { clusterOf } from './cluster';

it.each([
  ['servers: 5', 'Election,The result,A fault,Election,Discovery,Synchronization,The result'],
  ['protocol: raft', 'Election timeout,Election,The result,A fault,Election,The result'],
])('with %s, phases keep their names, and outcomes are neutral until they are reached', (setup, ahead) => {
  const run = toldRun(clusterOf(setup, 'crash leader; run settled').getState());
  const segments = segmentsOf(run, run.telling.scenes.length - 1);
  const names = (era) => segments.map((segment) => nameOf({ ...segment, era }, createTranslator('en')));
  expect(names(null).join()).toBe(ahead);
  const renamed = names(null).filter((name, i) => name !== names(1)[i]);
  expect(new Set(renamed)).toEqual(new Set(['A fault', 'The result']));
});

it.each([
  ['a new leader', 'crash leader', 'S4 serves', 2],
  ['the fate of a write', 'leader create /a x; run 1ms; crash leader', 'S4 serves', 2],
  ['a third leader', 'crash leader; run settled; crash leader', 'S3 serves', 3],
])('ZooKeeper ends on a chapter in the colour of the epoch, after %s', (_, commands, name, era) => {
  const run = toldRun(clusterOf('servers: 5', `${commands}; run settled`).getState());
  const end = segmentsOf(run, run.telling.scenes.length - 1).at(-1);
  expect([nameOf(end, createTranslator('en')), end.era]).toEqual([name, era]);
  expect(end.to).toBeGreaterThan(end.from);
});

it('keeps the keys under which version 0.8 has stored the notes of a speaker', () => {
  const { getState } = clusterOf('servers: 5', 'crash leader; run settled; leader create /a x; run settled');
  const keys = toldRun(getState()).chapters.map(({ scenes }) => {
    getState().seekStep(scenes[0].step);
    return notedIn([getState()], createTranslator('en')).runs[0].chapter.replace(/\..*\./, ' ');
  });
  expect(keys.slice(-4)).toEqual(['4 newEpoch', '5 sameLog', '5 sameLog', '6 firstWrite']);
});
