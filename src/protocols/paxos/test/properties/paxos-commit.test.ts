import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isFullRun, seedsOf, shareOf } from '../../../../../test/share';
import { replay } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { perform } from '../../../../engine/scenario/play';
import { switchesIn } from '../../../shared/rules';
import { mend, run } from '../../../shared/test/chaos';
import { scriptOf } from '../../../shared/test/script';
import { paxosCommitEntry } from '../../entries';
import { firstBalance } from '../../model/commit/protocol';
import { rules } from '../../model/commit/rules';
import { chaos } from '../commit-fixture';
import { cardsOf, wrongCards } from '../story/chosen-cards';
import { checkedReasons } from '../story/commit-reasons';

const seeds = seedsOf(2000);
/** In so many runs, the cards are checked after each step. */
const runsWithCards = shareOf(300);
const runsWithReasons = shareOf(600);

describe('paxos-commit with all faults', () => {
  it('never commits and aborts, shows true cards and reasons, loses no money, and finishes after a repair', () => {
    const seen = new Set<string>();
    for (const seed of seeds) {
      const trace = chaos(seed);
      const broken = toArray(trace.violations);
      if (broken.length > 0) expect.fail(`seed ${seed}: ${JSON.stringify(broken)}`);
      if (seed <= runsWithCards) expect(wrongCards(trace, cardsOf.commit), `seed ${seed}`).toEqual([]);
      if (seed <= runsWithReasons) for (const reason of checkedReasons(trace, seed)) seen.add(reason);
      const later = run(mend(trace), 5000);
      if (toArray(later.violations).length > 0) expect.fail(`seed ${seed}: broken after the repair`);
      const inDoubt = later.head.world.processes.filter(
        ({ disk: { stable } }) => stable.vote === 'prepared' && stable.outcome === null,
      );
      if (inDoubt.length > 0) expect.fail(`seed ${seed}: somebody is still in doubt`);
      const balances = later.head.world.processes.map(({ kind, disk }) =>
        kind === 'participant' ? disk.stable.balance - firstBalance : 0,
      );
      if (balances.reduce((sum, each) => sum + each) !== 0) expect.fail(`seed ${seed}: money has appeared or vanished`);
      for (const { milestone, facts } of toArray(later.milestones)) seen.add(`${milestone} ${facts.decision ?? ''}`);
      if (seed % 50 === 0) expect(toArray(replay(trace).steps)).toEqual(toArray(trace.steps));
    }
    if (!isFullRun) return;
    for (const each of ['finished commit', 'finished abort', 'decided commit', 'asked ']) expect(seen).toContain(each);
    for (const reason of ['notTold', 'notSaved', 'tooFewLeft', 'onlyCoordinator']) expect(seen).toContain(reason);
  });

  const switches = switchesIn(rules);
  // Random runs rarely lose the disks of enough acceptors at the right moment.
  it.each(switches.filter((id) => id !== 'accepted-on-disk'))('breaks without the rule %s', (id) => {
    const isBroken = (_: unknown, i: number): boolean => chaos(i + 1, [id]).violations.length > 0;
    expect(Array.from({ length: 3000 }).findIndex(isBroken)).not.toBe(-1);
  });

  it.each(switches)('breaks in the scenario without the rule %s, and not with it', (id) => {
    const text = readFileSync(new URL(`../../scenarios/paxos-commit-without-${id}.txt`, import.meta.url), 'utf8');
    const isBroken = (script: string): boolean =>
      perform(scriptOf(script, [paxosCommitEntry])).trace.violations.length > 0;
    // With the rule, only correct quorums are allowed.
    expect([isBroken(text), isBroken(text.replace(/^(rules|quorums): .*\n/gm, ''))]).toEqual([true, false]);
  });
});
