// Ongaro, "Consensus: Bridging Theory and Practice" (2014), chapter 9, "How common are split votes?". Nothing here is fitted.
import { describe, expect, it } from 'vitest';
import { last } from '../../../engine/kernel/vector';
import { played } from './played';

const choose = (n, k) => (k === 0 ? 1 : (n / k) * choose(n - 1, k - 1));
const upTo = (count) => Array.from({ length: count }, (_, i) => i + 1);
const rangeMs = 100;

/** The vote splits if too many servers time out before the request of the first one arrives. */
function formula({ servers, running, latencyMs }) {
  const share = latencyMs / rangeMs;
  return upTo(running)
    .filter((k) => k >= running - Math.floor(servers / 2))
    .reduce((sum, k) => sum + choose(running, k) * share ** k * (1 - share) ** (running - k), 0);
}

/** As the formula assumes, all timers start together, the latency is fixed, and the disk takes no time. */
function isSplit({ servers, running, latencyMs, rules = '{}' }, seed) {
  const { milestones } = played(`---
protocol: raft
servers: ${servers}
start: none
seed: ${seed}
timing: {latency: ${latencyMs}ms, disk: 1us}
config: {electionTimeout: 100ms..${100 + rangeMs}ms}
rules: ${rules}
---
start ${upTo(running)
    .map((id) => `S${id}`)
    .join(' ')}
run leaderElected`);
  return last(milestones).facts.term > 1;
}

/** How many standard errors the rate of split votes is away from the formula. */
function deviation(cluster, runs) {
  const expected = formula(cluster);
  const rate = upTo(runs).filter((seed) => isSplit(cluster, seed)).length / runs;
  return Math.abs(rate - expected) / Math.sqrt((expected * (1 - expected)) / runs);
}

describe('the rate of split votes', () => {
  it('has a formula that gives the examples of the dissertation', () => {
    const percent = (latencyMs) => 100 * formula({ servers: 5, running: 4, latencyMs });
    expect([percent(1).toFixed(2), percent(10).toFixed(1), percent(20).toFixed(1)]).toEqual(['0.06', '5.2', '18.1']);
  });

  it.each([
    { servers: 5, running: 4, latencyMs: 10 },
    { servers: 5, running: 4, latencyMs: 20 },
    { servers: 5, running: 3, latencyMs: 20 },
    { servers: 3, running: 2, latencyMs: 10 },
    { servers: 9, running: 5, latencyMs: 20 },
  ])('follows the formula with $running of $servers servers and messages of $latencyMs ms', (cluster) => {
    expect(deviation(cluster, 400)).toBeLessThan(3);
  });

  it('is far from the formula if a server can vote twice', () => {
    expect(deviation({ servers: 5, running: 3, latencyMs: 20, rules: '{one-vote-a-term: off}' }, 100)).toBeGreaterThan(
      6,
    );
  });
});
