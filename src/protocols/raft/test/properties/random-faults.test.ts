import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isFullRun, seedsOf, shareOf } from '../../../../../test/share';
import { replay } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { perform } from '../../../../engine/scenario/play';
import { switchesIn } from '../../../shared/rules';
import { mend, run } from '../../../shared/test/chaos';
import { untilWritten } from '../../../shared/test/liveness';
import { scriptOf } from '../../../shared/test/script';
import { raftEntry } from '../../entries';
import { leaderOf } from '../../explain/cluster';
import { raft } from '../../model/protocol';
import { rules } from '../../model/rules';
import { chaos, type RaftTrace } from './chaos';

const seeds = 2000;
/** So many runs go on for seconds after the repair. That takes longer than the faults. */
const longRuns = shareOf(600);

/** A removed server does not hear the leader, so it campaigns forever. Only the check of the quorum protects the others. */
const canBeDisturbed = ({ setup, head: { world } }: RaftTrace): boolean =>
  !setup.config.checkQuorum &&
  world.processes.some(({ disk: { stable } }) => stable.log.memberships.length > 1 || stable.log.base.index > 0);

describe('raft with all faults', () => {
  it('keeps its invariants, reaches all milestones, and commits a write after a repair', () => {
    const reached = new Set<string>();
    for (const seed of seedsOf(seeds)) {
      const trace = chaos(seed);
      const broken = toArray(trace.violations);
      if (broken.length > 0) expect.fail(`seed ${seed}: ${JSON.stringify(broken)}`);
      for (const { milestone } of toArray(trace.milestones)) reached.add(milestone);
      const written = untilWritten(mend(trace), { type: 'set', key: 'x', value: 'last' }, leaderOf, 4000);
      if (written === null) expect.fail(`seed ${seed}: no write is committed after a repair`);
      if (written.violations.length > 0) expect.fail(`seed ${seed}: broken after the repair`);
      if (seed > longRuns) continue;
      const later = run(mend(trace), 4000);
      if (canBeDisturbed(later)) continue;
      const leaders = later.head.world.processes.filter(
        (each) => each.status === 'up' && each.state.value === 'leader',
      );
      if (leaders.length !== 1) expect.fail(`seed ${seed}: ${leaders.length} leaders after a repair`);
      if (seed % 50 === 0) expect(toArray(replay(trace).steps)).toEqual(toArray(trace.steps));
    }
    if (isFullRun) expect([...reached].sort()).toEqual([...raft.milestones].sort());
  });

  // The scenarios break the other rules. That takes a certain order of events.
  if (isFullRun)
    it.each(['remembers-answers', 'sessions-in-snapshot'])('executes commands twice without the rule %s', (rule) => {
      const isBroken = (_: unknown, i: number): boolean =>
        toArray(chaos(i + 1, [rule]).violations).some(({ invariant }) => invariant === 'commands-once');
      expect(Array.from({ length: seeds }).findIndex(isBroken)).not.toBe(-1);
    });

  it.each(switchesIn(rules))('breaks in the scenario without the rule %s, and not with it', (id) => {
    const text = readFileSync(new URL(`../../scenarios/raft-without-${id}.txt`, import.meta.url), 'utf8');
    const isBroken = (script: string): boolean => perform(scriptOf(script, [raftEntry])).trace.violations.length > 0;
    expect([isBroken(text), isBroken(text.replace(/^rules: .*\n/m, ''))]).toEqual([true, false]);
  });
});
