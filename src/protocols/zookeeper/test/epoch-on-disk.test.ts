import { expect, it } from 'vitest';
import { processId } from '../../../engine/kernel/ids';
import { worldAt } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import { processOf } from '../../../engine/kernel/world';
import { currentTrace } from '../../../engine/runs/selectors';
import { playerOf } from '../../../state/player/player-fixture';
import type { ZooKeeperTrace } from './properties/chaos';

const newEpoch = 'run settled\ncrash S3\nrun until S1 sends ACKEPOCH\n';

it.each([
  ['its leader closes the connection', `${newEpoch}slow disk S1 10x\nrun synced S1\ncrash S2`],
  ['its leader falls silent', `${newEpoch}slow disk S1 10000x\nrun synced S1\ndie S2`],
  ['it leads, and no follower answers', `${newEpoch}slow disk S2 10000x\nrun epochEstablished\ndie S1`],
])('a server begins no election while it writes its epoch, if %s', (_, acts) => {
  const player = playerOf(`---\nservers: 3\ntiming: {disk: 5ms}\n---\n${acts}\nrun 100s\n`);
  const trace = currentTrace(player.getState()) as ZooKeeperTrace;
  const started = toArray(trace.milestones).findLast(({ milestone }) => milestone === 'electionStarted');
  const server = started && processOf(worldAt(trace, started.step), started.process);
  expect(player.getState().problem).toBeNull();
  expect(started?.step).toBeGreaterThan(toArray(trace.interventions).at(-1)?.step ?? Number.NaN);
  expect(server?.disk.stable.currentEpoch).toBe(2);
});

it('a server that rejoins its epoch begins no election while it writes a snapshot', () => {
  const missed = 'run settled\ncrash S2\nS3 create /a\nrun settled\nslow disk S2 1000x\nstart S2';
  const acts = 'run until S2 receives NEWLEADER\ncrash S3\nrun electionStarted S2';
  const { head } = currentTrace(playerOf(`---\nservers: 3\n---\n${missed}\n${acts}\n`).getState()) as ZooKeeperTrace;
  expect(processOf(head.world, processId(2))?.disk.stable.history.length).toBe(1);
});
