import { it } from 'vitest';
import { playedIn } from '../../shared/test/played';
import { zookeeperEntry } from '../entries';

it('a leader does not count the ACKEPOCH of a server that had promised this epoch before', () => {
  playedIn(
    zookeeperEntry,
    `---
servers: 3
timing: {latency: 1ms, disk: 1ms}
disks: {S2: {acceptedEpoch: 1}}
---
# S1 registers first, so S3 chooses epoch 1.
latency S2 S3 20ms
run until S3 sends LEADERINFO
delay LEADERINFO S3 -> S1 by 1s
run until S2 sends ACKEPOCH
run 100ms
expect S3 accepted epoch 1
expect S3 current epoch 0
run 2s
expect S3 current epoch 1
expect S2 phase broadcast`,
  );
});

it('a leader does not count the ACKEPOCH of a server with a newer log', () => {
  playedIn(
    zookeeperEntry,
    `---
servers: 3
start: none
timing: {latency: 1ms, disk: 1ms}
disks: {S1: {log: [1.1]}, S2: {log: [1.1]}, S3: {log: [1.1, 1.2]}}
---
# S3 misses the election.
start S1 S2
run until S2 sends LEADERINFO
delay LEADERINFO S2 -> S1 by 1s
start S3
run until S2 receives ACKEPOCH
run 10ms
expect S2 accepted epoch 2
expect S2 current epoch 1
expect S3 log 1.1 1.2`,
  );
});
