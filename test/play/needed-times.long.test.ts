import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { toArray } from '../../src/engine/kernel/vector';
import { networkOf, presetNetwork, presets } from '../../src/engine/runs/network';
import { clusterOf, resizedCluster } from '../../src/engine/runs/resized-cluster';
import { perform } from '../../src/engine/scenario/play';
import { sourceOf } from '../../src/state/player/source-fixture';
import { isTooShort, slidersOf } from '../../src/ui/views/network/sliders';
import { tabSources } from './network-fixture';

const variants = [
  'protocol: raft, config: {heartbeatsWait: on, preVote: on, checkQuorum: on}',
  'protocol: paxos, proposers: 2, config: {main: P2}',
  'protocol: paxos, proposers: 2, config: {main: P2, ahead: on}',
  'protocol: paxos-commit, config: {direct: on, voteTo: all}',
  'servers: 3, observers: 1',
].map((fields) => sourceOf(fields, `---\n{${fields}}\n---\n`));
const sources = [...tabSources, ...variants];

/** Primes, so that the length of a timer names its setting. They are too long to fire. */
const primes = [7001, 7013, 7019, 7027, 7039];
const tickMs = 100;

/** For each timeout: its shaded part, and the longest time that the machines have waited on it, in its own lengths. */
function measure(source, network, seeds, heartbeat = 40) {
  const old = clusterOf(source, entries);
  const { rows } = old.entry.sizing.times;
  const lengthOf = ({ role, unit, key }, i) =>
    role === 'timeout' ? (unit === 'ticks' ? [101, 103][i % 2] : primes[i]) : key === 'tickTime' ? tickMs : heartbeat;
  const times = Object.fromEntries(
    rows.map((row, i) => [row.key, [lengthOf(row, i), lengthOf(row, i) * (row.isRange ? 6 : 1)]]),
  );
  const { id, parts } = resizedCluster(old, { network: { ...network, times } });
  const lines = [...resizedCluster(old, {}).parts.lines, 'run 1s'];
  const traces = Array.from({ length: seeds }, (_, i) => {
    const fields = { ...parts.fields, seed: String(i + 1) };
    return perform(clusterOf({ id, parts: { ...parts, lines, fields } }, entries)).trace;
  });
  const cluster = clusterOf({ id, parts }, entries);
  return slidersOf(cluster, networkOf(cluster)).flatMap(({ key, neededMs, value, msPerUnit }) => {
    if (neededMs === undefined) return [];
    const waited = Math.max(...traces.flatMap((trace) => waitsIn(trace, 1000 * value[0] * msPerUnit))) / 1000;
    return { key, neededMs, waited };
  });
}

/** How long each timer with a multiple of this length ran until it was stopped or restarted, divided by that multiple. */
function waitsIn(trace, length) {
  const steps = toArray(trace.steps);
  // Before the first election there is nobody to wait for.
  const from =
    steps.find(({ occurrence }) => ['electionTimeout', 'silence'].includes(occurrence.event?.timer))?.at ?? 0;
  const [running, waits] = [new Map(), []];
  for (const { occurrence, effects, at } of steps.filter((step) => step.at >= from)) {
    const process = occurrence.process ?? occurrence.act?.process;
    if (occurrence.event?.kind === 'timer') running.delete(`${process} ${occurrence.event.timer}`);
    for (const { type, timer, between } of effects.filter((effect) => 'timer' in effect)) {
      const started = running.get(`${process} ${timer}`);
      if (started) waits.push((at - started.at) / started.multiple);
      running.delete(`${process} ${timer}`);
      if (type === 'startTimer' && between[0] >= length && between[0] % length === 0)
        running.set(`${process} ${timer}`, { at, multiple: between[0] / length });
    }
  }
  return waits;
}

/** No two steps share an instant, so a wait can be some microseconds longer. */
const slackMs = 0.1;

describe.each(sources)('the shaded part of a timeout of $id', (source) => {
  it('covers every wait of a healthy cluster', () => {
    for (const network of [
      { latency: [1, 100], disk: [0.1, 0.1] },
      { latency: [0.1, 0.1], disk: [1, 100] },
      { latency: [15, 30], disk: [5, 20] },
    ])
      for (const { key, neededMs, waited } of measure(source, network, 4))
        expect(waited, `${key} ${JSON.stringify(network)}`).toBeLessThanOrEqual(neededMs + slackMs);
  });

  it('is no longer than a wait that does occur', () => {
    for (const network of [
      { latency: [100, 100], disk: [7, 7] },
      { latency: [7, 7], disk: [100, 100] },
    ])
      for (const { key, neededMs, waited } of measure(source, network, 1)) {
        // How long a follower needs to join depends on when each server ends its election.
        const least = key === 'initLimit' ? neededMs / 2 : neededMs - 0.5;
        expect(waited, `${key} ${JSON.stringify(network)}`).toBeGreaterThan(least);
        expect(waited, `${key} ${JSON.stringify(network)}`).toBeLessThanOrEqual(neededMs + slackMs);
      }
  });

  it('ends before the timeout under every preset', () => {
    const cluster = clusterOf(source, entries);
    for (const preset of presets)
      expect(
        slidersOf(cluster, presetNetwork(cluster.entry, preset))
          .filter(isTooShort)
          .map(({ key }) => key),
        preset,
      ).toEqual([]);
  });
});

it.each(['raft-healthy', 'multi-paxos-log'])('the shaded part of %s covers the time between slow heartbeats', (id) => {
  const [{ neededMs, waited }] = measure(
    tabSources.find((each) => each.id === id),
    { latency: [2, 8] },
    4,
    100,
  );
  expect(neededMs).toBe(106);
  expect(waited).toBeGreaterThan(103);
  expect(waited).toBeLessThanOrEqual(neededMs + slackMs);
});
