import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { toArray } from '../../src/engine/kernel/vector';
import { currentTrace } from '../../src/engine/runs/selectors';
import { toldRun } from '../../src/state/player/story/told-run';
import { clusterOf } from './cluster';

const t = createTranslator('en');
const raft = 'protocol: raft; servers: 3';
const traceOf = (setup: string, commands = '') => currentTrace(clusterOf(setup, commands).getState());
const actsOf = (setup: string, commands: string) => toArray(traceOf(setup, commands).interventions);

describe.each(['servers: 5', raft, 'protocol: multi-paxos', 'protocol: 2PC', 'protocol: saga'])('with %s', (setup) => {
  it.each([
    ['latency all 12ms', { latency: [12_000, 12_000] }, 'Every message now takes 12 ms.'],
    ['loss all 0.5%', { loss: 0.005 }, 'Every link now loses 0.5% of its packets.'],
  ])('“%s” changes every link, in one sentence', (command, link, sentence) => {
    const state = clusterOf(setup, command).getState();
    const { head, interventions } = currentTrace(state);
    for (const [i, own] of head.world.links.entries())
      for (const each of own.toSpliced(i, 1)) expect(each).toMatchObject(link);
    const scenes = toArray(toldRun(state).telling.scenes).filter(({ step }) => step >= toArray(interventions)[0].step);
    expect(scenes.map(({ claim }) => t(claim.says))).toEqual([sentence]);
  });
});

it.each(['pause leader for 2s', 'pause leader 2s', 'pause leader 2 seconds'])(
  '“%s” resumes the server that has led, although another leads by then',
  (command) => {
    const acts = actsOf(raft, command);
    const name = `S${acts[0].act.process}`;
    expect(acts).toEqual(actsOf(raft, `pause ${name}; run 2s; resume ${name}`));
  },
);

it.each([
  ['loss all 0', 'loss all 0%'],
  ['loss all 0,5 %', 'loss all 0.5%'],
  ['latency all 150–200 ms', 'latency all 150ms..200ms'],
])('reads “%s” as “%s”', (typed, plain) => expect(actsOf(raft, typed)).toEqual(actsOf(raft, plain)));

it('reads a bare number in the front matter as milliseconds', () => {
  expect(traceOf('timing: {latency: 2..4, disk: 3}').setup.timing).toEqual({
    latency: [2000, 4000],
    disk: [3000, 3000],
  });
});

it.each([
  ['latency all 1..2s', 'a unit at both ends'],
  ['latency S1 S2 1s .. 2', 'a unit at both ends'],
  ['latency all 5 hours', 'a range of durations'],
  ['latency 50ms', '“all”, or the name of a process: S1, S2, S3'],
  ['loss 10%', '“all”, or the name of a process: S1, S2, S3'],
  ['latency all 1,500ms', 'a range of durations'],
  ['pause S1 2', 'a duration with its unit'],
  ['pause S1 for 2', 'a duration such as'],
  ['pause S1 for', 'a duration such as'],
])('refuses “%s”, and says what to write', (line, expected) => {
  const { getState } = clusterOf(raft);
  expect(getState().command(line)).toBe(false);
  expect(t(getState().problem.expected)).toContain(expected);
});

it.each([{ timing: { latency: '1..2s' } }, { config: { electionTimeout: '1..2s' } }])(
  'asks for both units in %j',
  (fields) => {
    const { dialect } = clusterOf(raft).getState().entry;
    expect(dialect.readSetup(fields).problems).toMatchObject([{ found: '1..2s', expected: 'scenario.bothUnits' }]);
  },
);
