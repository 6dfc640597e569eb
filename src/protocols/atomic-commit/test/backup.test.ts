import { it } from 'vitest';
import { playedIn } from '../../shared/test/played';
import { threePhaseEntry } from '../entries';

it('a participant ignores a late PreCommit of the coordinator once it has told a backup its state', () => {
  playedIn(
    threePhaseEntry,
    `---
protocol: three-phase-commit
config: {variant: skeen}
timing: {latency: 1ms, disk: 1ms}
---
run settled
C transfer 10
run until C sends PreCommit
delay PreCommit C -> P1 by 10s
run until C sends PreCommit
delay PreCommit C -> P2 by 10s
crash C
run until P2 sends STATE
deliver PreCommit C -> P2
run 1us
expect P2 uncertain
run 1s
expect outcome abort`,
  );
});
