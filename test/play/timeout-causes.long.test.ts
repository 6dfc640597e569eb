import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { createTranslator } from '../../src/engine/i18n/translator';
import { last, toArray } from '../../src/engine/kernel/vector';
import { currentTrace } from '../../src/engine/runs/selectors';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';
import { tell } from '../../src/engine/story/telling';
import { pressButton } from '../../src/state/player/acts/buttons';
import { headlineScene } from '../../src/state/player/story/played-run';
import { clusterOf } from './cluster';
import { tabSources } from './network-fixture';
import { killStory, openingStory, playerWith } from './timed-network';

const t = createTranslator('en');
const lineOf = ({ claim: { says, because } }) => (because ? `${t(says)} | ${t(because)}` : t(says));

function storyOf(text) {
  const { script, problems } = readScript({ file: 'run.txt', text }, entries);
  expect(problems).toBeUndefined();
  const { trace, refused } = perform(script);
  expect(refused).toBeNull();
  return toArray(tell(trace, script.entry.story).scenes).map(lineOf);
}

const storyIn = (name) => storyOf(readFileSync(new URL(`runs/timeouts/${name}.txt`, import.meta.url), 'utf8'));
const storyWith = (setup, commands) => storyOf(`---\n${setup}\n---\n${commands}\n`.replaceAll('; ', '\n'));
const tab = (id) => tabSources.find((each) => each.id === id);

describe('a timeout that fires although its peer runs', () => {
  it('is blamed on late votes and not on a split, and later rounds add no headline', () => {
    expect(storyIn('slow-network').slice(-2)).toEqual([
      'S1 times out, although S2 is running. | The votes take about 406 ms, longer than the election timeout of 150–300 ms.',
      'So far, the cluster has no lasting leader. | The votes take about 406 ms, longer than the election timeout of 150–300 ms.',
    ]);
  });

  it('names lost heartbeats, and tells the election that follows', () => {
    const story = storyIn('lost-heartbeats');
    expect(story).toContain('S2 asks for votes in term 2. | S1 is alive, but two of its heartbeats to S2 were lost.');
    expect(story.at(-1)).toMatch(/^S2 leads term 2/);
  });

  it('names syncLimit with its ticks, and tells each leader that comes', () => {
    expect(storyIn('short-tick').slice(-3).join('\n')).toMatch(
      /S3’s answer takes about 281 ms, longer than syncLimit: 5 ticks of 50 ms.\nS3 leads epoch 2.*\nS2 times out/,
    );
  });

  it('tells that a follower has left again, after it had rejoined', () => {
    expect(storyIn('silent-rejoin')).toContain(
      'S1 has not heard from S3 in time. | Lost packets hold up the connection to S3 for longer than syncLimit: 5 ticks of 2000 ms.',
    );
  });

  it('calls no timeout random if all are equal, and blames the split votes on that', () => {
    const story = storyIn('same-timeout');
    expect(story.join('\n')).not.toMatch(/random/);
    expect(story.at(-1)).toMatch(/^So far.*All servers wait exactly 300 ms/);
  });

  it("names the leader's disk if heartbeats wait for it", () => {
    const commands = 'run settled; slow disk leader 400x; leader set x 1; run 2s';
    expect(storyWith('protocol: raft; config: {heartbeatsWait: on}', commands).join('\n')).toMatch(
      /asks for votes in term 2. \| S5’s disk delays the heartbeat to about [\d.]+ m?s, past the election timeout/,
    );
  });

  it.each([
    ['servers: 3', 'run 1ms; slow disk S3 5000x; run 21s', 'S3’s disk delays the answer'],
    ['protocol: saga', 'run 1ms; slow disk S 100x; O order 1; run 1s', 'S’s disk delays the answer'],
    [
      'protocol: raft; servers: 3',
      'run settled; slow disk S2 400x; crash S1; timer S3 electionTimeout in 1s; timer S2 electionTimeout in 0ms; run 400ms',
      'S2’s disk delays the votes',
    ],
  ])('says whose disk is slow with %s', (setup, commands, sentence) => {
    expect(storyWith(setup, commands).join('\n')).toContain(sentence);
  });

  it.each([
    ['two-phase-commit; timing: {latency: 30ms}', 'C transfer 10', 'voteTimeout of 40 ms'],
    ['three-phase-commit; timing: {disk: 50ms}; config: {voteTimeout: 900}', 'C transfer 10', 'ackTimeout of 40 ms'],
    ['two-phase-commit', 'slow disk C 100x; C transfer 10', 'decisionTimeout of 100 ms'],
    ['paxos; timing: {latency: 50ms}', 'P1 propose x', 'timeout of 60 ms'],
    ['multi-paxos; timing: {latency: 200ms}', 'run 1ms', 'patience of'],
    ['saga; timing: {latency: 50ms}', 'O order 1', 'timeout of 50 ms'],
  ])('names its setting in %s', (setup, request, setting) => {
    expect(storyWith(`protocol: ${setup}`, `run 1ms; ${request}; run 1s`).join('\n')).toContain(`the ${setting}`);
  });
});

describe('a timeout without such evidence', () => {
  it.each([
    ['the leader is dead', 'protocol: raft', 'run settled; crash leader; run 2s'],
    ['too few are left', 'protocol: raft; servers: 3', 'run settled; crash S1; crash S2; run 2s'],
    ['a cut lies between', 'protocol: raft; timing: {loss: 1%}', 'run settled; isolate leader; run 1s'],
    ['the user has moved the timer', 'protocol: raft', 'run settled; timer S1 electionTimeout in 1ms; run 1s'],
    [
      'the user has fired the timer of a proposer',
      'protocol: paxos',
      'run 1ms; P1 propose x; run 1ms; timer P1 retry in 0ms; run 1s',
    ],
    ['a participant is paused', 'protocol: two-phase-commit', 'run 1ms; pause P1; C transfer 10; run 1s'],
    [
      'the votes split by chance',
      'protocol: raft; servers: 4',
      `run 1ms; ${[1, 2, 3, 4].map((i) => `timer S${i} electionTimeout in 1ms`).join('; ')}; run 1s`,
    ],
  ])('gets no cause if %s', (_, setup, commands) => {
    expect(storyWith(setup, commands).join('\n')).not.toMatch(/longer than the|is alive|are alive|So far|together/);
  });
});

describe('the story on the page', () => {
  it('rests after three failed rounds of a new setup, while the cluster goes on', () => {
    const { getState } = playerWith(tab('raft-healthy'), { latency: [200, 200] });
    expect(lineOf(headlineScene(getState()))).toMatch(/^So far, .*The votes take about 40\d ms/);
    expect(currentTrace(getState()).head.world.now).toBeLessThan(1_000_000);
    getState().live();
    expect(getState().life.stretch.to).toBeGreaterThan(1_000_000);
  });

  it('rests after three failed rounds that follow an act', () => {
    const { getState } = clusterOf(
      'protocol: raft; timing: {latency: 2ms}; config: {electionTimeout: 300ms..301ms}',
      '',
    );
    pressButton(getState(), 'kill');
    expect(last(currentTrace(getState()).steps).at - getState().playhead).toBeLessThan(1_300_000);
    getState().toEnd();
    expect(lineOf(headlineScene(getState()))).toMatch(/^So far, .*Timeouts of 300 to 301 ms/);
  });

  it('does not hide the cause below the invitation to kill', () => {
    const { keys } = openingStory(playerWith(tab('s-2pc-1'), { latency: [30, 40] }));
    expect(keys.map(lineOf).join('\n')).toMatch(/The votes take about \d+ ms, longer than the voteTimeout of 40 ms/);
  });

  it.each([
    ['raft-healthy', { preset: 'slow-disks' }],
    ['with-clients', { loss: 0.3 }],
  ])('of a kill in %s with %o plays for at most a minute', (id, network) => {
    expect(killStory(playerWith(tab(id), network), 1000).seconds).toBeLessThan(60);
  });
});
