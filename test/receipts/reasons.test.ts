import { describe, expect, it } from 'vitest';
import { toArray } from '../../src/engine/kernel/vector';
import { tell } from '../../src/engine/story/telling';
import { runOf } from './runs';

/** The values of each reason of the story whose id ends like this. */
function reasonsIn(setup, commands, ending) {
  const { trace, entry } = runOf(setup, commands);
  return toArray(tell(trace, entry.story).scenes).flatMap(({ claim: { because } }) =>
    because?.id.endsWith(ending) ? because.values : [],
  );
}

const rest = 'run 1ms; run settled';
const raft = 'protocol: raft; servers: 3';

describe('a broken property', () => {
  const [twoPhase, done] = ['protocol: two-phase-commit', `C transfer 10; ${rest}`];
  it.each([
    ['P3', twoPhase, `${done}; wipe P3; wipe C`],
    ['P3', twoPhase, `${done}; wipe C; wipe P3; wipe P1`],
    ['P3', 'protocol: three-phase-commit', `${done}; wipe P3; wipe C`],
    ['P3', twoPhase, `${done}; C transfer 1; run 4ms; wipe P3; start P3; wipe C; start C; ${rest}`],
    [
      'P3',
      `${twoPhase}; config: {cooperation: on}`,
      'C transfer 1; run voted; pause C; run 20ms; wipe P3; start P3; run aborted; wipe P1; start P1; resume C; run 1s',
    ],
  ])('is blamed on the disk of %s in %s after %s', (name, setup, commands) => {
    expect(new Set(reasonsIn(setup, commands, 'broken.wiped').map(({ wiped }) => wiped))).toEqual(new Set([name]));
  });

  it.each([
    [
      ['S2', 'S3'],
      raft,
      `wipe S3; start S3; ${rest}; crash S3; S1 set x 1; run 30ms; crash S1; wipe S2; start S2 S3; run 1s`,
    ],
    [
      ['P2', 'A2'],
      'protocol: paxos',
      `wipe P2; crash A3; P1 propose x; ${rest}; crash A1; wipe A2; start P2 A2 A3; P2 propose y; ${rest}`,
    ],
  ])('names the erased disks %j, and not only the first, in %s', (names, setup, commands) => {
    expect(reasonsIn(setup, commands, 'because.wiped')[0].who.toSorted()).toEqual(names.toSorted());
  });
});

it('does not say that nearer servers were enough if the leader is the far one', () => {
  const write = 'slow disk S1 450x; S1 set x 1; run 68ms; latency S1 S2 480ms; latency S1 S3 480ms; run 2s';
  const setup = `${raft}; timing: {latency: 20ms..60ms}`;
  expect(reasonsIn(setup, write, 'because.committed')).toHaveLength(1);
  expect(reasonsIn(setup, write, 'farFollower')).toEqual([]);
});

it('says that the others wait for a heartbeat only while they are followers', () => {
  const counts = ['run 10ms', 'run campaigned'].map(
    (wait) => reasonsIn(raft, `isolate S1; ${wait}; crash S1`, 'because.leaderDies').length,
  );
  expect(counts).toEqual([1, 0]);
});
