import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { packages } from '../../src/protocols/packages';
import { createPlayer } from '../../src/state/player/create-player';
import { stillClock } from '../../src/state/player/player-fixture';
import { sourceOf } from '../../src/state/player/source-fixture';
import { lessonAfterAct } from '../../src/state/player/story/lesson-after-act';

const topics = Object.assign({}, ...packages.map(({ lessonTopics }) => lessonTopics));

it('names only lessons that exist', () => {
  const homes = [...packages.map(({ home }) => home), new URL('../../src/engine/lessons/', import.meta.url)];
  const ids = Object.values(topics).flatMap(Object.keys);
  expect(ids.filter((id) => !homes.some((home) => existsSync(new URL(`lessons/${id}.md`, home))))).toEqual([]);
});

it.each([
  ['zookeeper', 'crash leader', 'electing-a-leader'],
  ['zookeeper', 'crash leader; run settled; S1 create /a', 'path-of-a-write'],
  ['zookeeper', 'S1 create /a; run settled; crash S1', null],
  ['zookeeper', 'crash S1; crash S2', 'five-servers'],
  ['zookeeper', 'partition S1 S2 / S3', 'split-brain'],
  ['raft', 'crash leader', 'terms-and-votes'],
  ['raft', 'leader set x 1', 'the-log'],
  ['paxos', 'P1 propose x', 'choosing-one-value'],
  ['two-phase-commit', 'crash C', null],
  ['two-phase-commit', 'C transfer 10; run until voted; crash C', 'why-2pc-blocks'],
  ['three-phase-commit', 'C transfer 10', 'third-phase'],
  ...['saga', 'tcc', 'outbox'].map((protocol) => [protocol, 'O order 1', 'tcc-and-sagas']),
  ['saga', 'O order 1; run until applied; crash O', 'tcc-and-sagas'],
])('in %s, “%s” leads to %s', (protocol, commands, lesson) => {
  const size = protocol === 'zookeeper' ? 'servers: 3' : '';
  const lines = ['---', `protocol: ${protocol}`, size, '---', 'run settled', ...commands.split('; '), 'run settled'];
  const scenarios = [sourceOf('run', lines.join('\n'))];
  const state = createPlayer({ entries, scenarios }, stillClock(), { scenario: 'run' }).getState();
  expect([state.problem, lessonAfterAct(state, topics)]).toEqual([null, lesson]);
});
