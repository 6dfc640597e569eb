import { describe, expect, it } from 'vitest';
import { toArray } from '../../../src/engine/kernel/vector';
import { currentTrace } from '../../../src/engine/runs/selectors';
import { headlineScene } from '../../../src/state/player/story/played-run';
import { tabSources } from '../network-fixture';
import { randomNumbers } from '../random-presses';
import { playerWith } from '../timed-network';

const tab = (id) => tabSources.find((each) => each.id === id);

describe.each([
  ['raft-healthy', 'electionTimeout', 'leaderElected'],
  ['multi-paxos-log', 'patience', 'leads'],
])('if every election of %s fails', (id, setting, milestone) => {
  it.each([1, 2, 3, 4, 5, 6])('a timeout of two to four times the named time elects a leader, with seed %i', (seed) => {
    const upTo = randomNumbers(id, seed);
    const low = 160 + upTo(600);
    const slow = { [seed % 3 === 0 ? 'disk' : 'latency']: [low, low + upTo(2 * low)] };
    const { needs } = headlineScene(playerWith(tab(id), slow).getState()).claim.because.values;
    const ms = Math.round(Number.parseFloat(needs) * (needs.endsWith(' ms') ? 1 : 1000));
    const cured = playerWith(tab(id), { ...slow, times: { [setting]: [2 * ms, 4 * ms] } }).getState();
    expect(toArray(currentTrace(cured).milestones).map((each) => each.milestone)).toContain(milestone);
  });
});
