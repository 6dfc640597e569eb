import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { seedsOf, shareOf } from '../../../../../test/share';
import { replay } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { perform } from '../../../../engine/scenario/play';
import { switchesIn } from '../../../shared/rules';
import { mend, run, tryAct } from '../../../shared/test/chaos';
import { scriptOf } from '../../../shared/test/script';
import { fastPaxosEntry } from '../../entries';
import { rules } from '../../model/fast/rules';
import { chaos } from '../fast-fixture';
import { cardsOf, wrongCards } from '../story/chosen-cards';

const seeds = seedsOf(2000);
/** In so many runs, the cards are checked after each step. */
const runsWithCards = shareOf(300);

describe('fast-paxos with all faults', () => {
  it('never chooses two values, shows true cards, and chooses one after a repair', () => {
    const seen = new Set<string>();
    for (const seed of seeds) {
      const trace = chaos(seed);
      const broken = toArray(trace.violations);
      if (broken.length > 0) expect.fail(`seed ${seed}: ${JSON.stringify(broken)}`);
      if (seed <= runsWithCards) expect(wrongCards(trace, cardsOf.fast), `seed ${seed}`).toEqual([]);
      for (const { milestone } of toArray(trace.milestones)) seen.add(milestone);
      const [process] = trace.setup.config.proposers;
      if (process === undefined) continue;
      const asked = tryAct(mend(trace), { type: 'request', process, request: { type: 'propose', value: 'x' } });
      const later = run(asked, 5000);
      const outcome = toArray(later.head.world.requests).at(-1)?.outcome;
      if (outcome?.type !== 'answered' || outcome.result.value === null)
        expect.fail(`seed ${seed}: no value is chosen`);
      if (toArray(later.violations).length > 0) expect.fail(`seed ${seed}: broken after the repair`);
      if (seed % 50 === 0) expect(toArray(replay(trace).steps)).toEqual(toArray(trace.steps));
    }
    expect(seen).toContain('collided');
  });

  const switches = switchesIn(rules);
  // The others need a certain order of events.
  const rare = ['accepting-promises', 'keeps-promise', 'promise-on-disk', 'quorums-meet'];
  it.each(switches.filter((id) => !rare.includes(id)))('breaks without the rule %s', (id) => {
    const isBroken = (_: unknown, i: number): boolean => chaos(i + 1, [id]).violations.length > 0;
    expect(Array.from({ length: 3000 }).findIndex(isBroken)).not.toBe(-1);
  });

  it.each(switches)('breaks in the scenario without the rule %s, and not with it', (id) => {
    const name = id === 'fast-quorums-meet' ? 'small-quorum' : `without-${id}`;
    const text = readFileSync(new URL(`../../scenarios/fast-paxos-${name}.txt`, import.meta.url), 'utf8');
    const isBroken = (script: string): boolean =>
      perform(scriptOf(script, [fastPaxosEntry])).trace.violations.length > 0;
    // With the rule, only correct quorums are allowed.
    const correct = text.replace(/^rules: .*\n/m, '').replace(/^quorums: .*\n/m, '');
    expect([isBroken(text), isBroken(correct)]).toEqual([true, false]);
  });
});
