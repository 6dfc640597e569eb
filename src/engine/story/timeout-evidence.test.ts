import { describe, expect, it } from 'vitest';
import { entries } from '../../cli/entries';
import { playedIn } from '../../protocols/shared/test/played';
import { zookeeperEntry } from '../../protocols/zookeeper/entries';
import { worldAt } from '../kernel/run';
import { last } from '../kernel/vector';
import { processOf } from '../kernel/world';
import { latestTimeout } from './failed-rounds';
import { evidenceFor } from './timeout-evidence';

const raftEntry = entries.find(({ protocol }) => protocol.id === 'raft');

/**
 * S1 of five Raft servers asks for votes, and times out after 100 ms. A message takes 10 ms and a write 2 ms, and a voter writes twice. So a
 * vote over a link that is ten times as slow arrives after 206 ms. `awaited` replaces parts of what Raft waits for.
 */
function evidence(before, { during = 'run 1us', awaited = {}, rivals = [], range = '100ms..100ms' } = {}) {
  const quiet = [2, 3, 4, 5].map((id) => `timer S${id} electionTimeout in ${rivals.includes(id) ? '1ms' : '10s'}`);
  const lines = [
    ...['---', 'protocol: raft', 'servers: 5', 'timing: {latency: 10ms..10ms, disk: 2ms..2ms}'],
    ...[`config: {electionTimeout: ${range}}`, '---', 'run 1ms', ...quiet, before],
    ...['timer S1 electionTimeout in 0ms', 'run 1500us', during, 'run until S1 timer electionTimeout'],
  ];
  const trace = playedIn(raftEntry, lines.join('\n').replaceAll('; ', '\n'));
  const step = last(trace.steps);
  const world = worldAt(trace, step.index - 1);
  const self = processOf(world, 1);
  const own = raftEntry.story.timeouts.awaitedBy(self, 'electionTimeout', world);
  const since = self.timers.electionTimeout.startedAt;
  const found = evidenceFor({ trace, step, world, self, since, awaited: { ...own, ...awaited } });
  return found?.needs === undefined ? found : { ...found, needs: Math.round(found.needs / 1000) };
}

const slow = (factors) =>
  Object.entries(factors)
    .map(([name, factor]) => `slow S1 ${name} ${factor}x`)
    .join('; ');
const allSlow = slow({ S2: 30, S3: 10, S4: 40, S5: 20 });
const lose = (...names) => names.map((name) => `loss S1 ${name} 99.9%`).join('; ');

describe('the evidence for a wait that is no round', () => {
  const noRound = (more = {}) => ({ awaited: { round: undefined, ...more } });

  it.each([
    [1, [3], 204],
    [2, [3, 5], 404],
    [3, [3, 5, 2], 604],
    [4, [3, 5, 2, 4], 804],
  ])('is the late answer that would complete %i', (need, peers, needs) =>
    expect(evidence(allSlow, noRound({ need }))).toMatchObject({ cause: 'late', peers, needs }),
  );

  it.each([
    [4, { cause: 'late', peers: [3, 2], needs: 604 }],
    [3, { cause: 'lost', peers: [4, 5], count: 2 }],
  ])('prefers the slowest answer to a loss only if all are needed: %i of 4', (need, expected) =>
    expect(evidence(`${slow({ S2: 30, S3: 10 })}; ${lose('S4', 'S5')}`, noRound({ need }))).toMatchObject(expected),
  );

  it.each([
    ['slow disk S2 100x', { cause: 'disk', needs: 222, slowestDisk: 2 }],
    ['slow disk S1 100x', { cause: 'disk', needs: 222, slowestDisk: 1 }],
    ['slow S1 S2 4x; slow disk S2 10x', { cause: 'late', needs: 122 }],
    ['slow S1 S2 4x; slow disk S2 20x', { cause: 'disk', needs: 162 }],
    ['slow S1 S2 10x; slow disk S2 200x', { cause: 'late', needs: 602 }],
  ])('blames a disk only if it takes the most, and the network alone is in time: %s', (acts, expected) =>
    expect(evidence(`crash S3 S4 S5; ${acts}`, noRound({ need: 1 }))).toMatchObject(expected),
  );
});

it.each([
  ['loss S1 S3 90%', 'stalled'],
  ['latency S1 S3 400ms..400ms; loss S1 S3 90%', 'late'],
])('the evidence on a stream is the loss only if the link alone is in time: %s', (acts, cause) => {
  const text = `---; servers: 3; config: {tickTime: 50}; ---; run settled; ${acts}; run electionStarted S1`;
  const trace = playedIn(zookeeperEntry, text.replaceAll('; ', '\n'));
  expect(latestTimeout(trace, zookeeperEntry.story).evidence.cause).toBe(cause);
});

describe('the evidence for a failed round', () => {
  it('has the usual time of the nearest majority', () =>
    expect(evidence(allSlow)).toMatchObject({ cause: 'late', peers: [3, 5], needs: 406 }));

  it('has the mean time of a link, and not that of one packet', () =>
    expect(evidence('latency all 100ms..300ms')).toMatchObject({ cause: 'late', needs: 406 }));

  it('has both writes of a voter', () =>
    expect(evidence('crash S4 S5; slow disk S2 25x')).toMatchObject({ cause: 'disk', needs: 122, slowestDisk: 2 }));

  it('is the loss if the nearer votes would have been in time', () =>
    expect(evidence(`${slow({ S2: 30, S3: 10 })}; ${lose('S4', 'S5')}`)).toEqual({
      cause: 'lost',
      peers: [4, 5],
      count: 2,
    }));

  it('is the usual time if the lost votes would have been late too', () =>
    expect(evidence(`${allSlow}; slow S1 S3 7x; ${lose('S3')}`)).toMatchObject({
      cause: 'late',
      peers: [3, 5],
      needs: 406,
    }));

  it('has no time if the nearer servers have voted for others', () =>
    expect(evidence(`${slow({ S2: 30, S3: 10 })}; partition S2 S3 / S4 S5; heal S1`, { rivals: [4, 5] })).toEqual({
      cause: 'missed',
      peers: [3, 2],
    }));

  it('names the rivals if too few other servers are left, and a usual round is in time', () =>
    expect(evidence(`${slow({ S2: 30, S3: 10 })}; isolate S2; heal S1`, { rivals: [3, 4, 5] })).toEqual({
      cause: 'taken',
      peers: [3, 4, 5],
    }));

  it('does not name the rivals if no vote would have been in time', () =>
    expect(evidence(allSlow, { rivals: [3, 4, 5] })).toMatchObject({ cause: 'late', needs: 406 }));

  it.each([
    ['100ms..112ms', { cause: 'alike', peers: [2, 3, 4, 5], range: [100, 112] }],
    ['100ms..113ms', null],
  ])('blames timeouts of %s only if they end before a request for votes arrives', (range, expected) =>
    expect(evidence('run 1us', { rivals: [2, 3, 4, 5], range })).toEqual(expected),
  );

  it('does not blame equal timeouts if only a No can be in time', () => {
    const disks = [2, 3, 4, 5].map((id) => `slow disk S${id} 25x`).join('; ');
    expect(evidence(disks, { rivals: [2, 3, 4, 5] })).toMatchObject({ cause: 'disk', needs: 122 });
  });

  it.each([
    [`crash S4 S5; ${lose('S2', 'S3')}`, { cause: 'lost', peers: [2, 3], count: 2 }],
    [`crash S3 S4 S5; ${lose('S2')}`, null],
    [`crash S4 S5; cut S3 -> S1; ${lose('S2', 'S3')}`, null],
  ])('needs enough peers in reach: %s', (acts, expected) => expect(evidence(acts)).toEqual(expected));

  it.each([
    ['slow disk S4 2x', 'late'],
    ['crash S4', undefined],
  ])('outlasts an act during the wait only if the packets show its effect: %s', (during, cause) =>
    expect(evidence(allSlow, { during })?.cause).toBe(cause),
  );
});
