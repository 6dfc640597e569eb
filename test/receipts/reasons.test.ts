import { expect, it } from 'vitest';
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

const raft = 'protocol: raft; servers: 3';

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
