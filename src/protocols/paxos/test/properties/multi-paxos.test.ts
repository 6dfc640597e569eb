import { describe, expect, it } from 'vitest';
import { seedsOf, shareOf } from '../../../../../test/share';
import { replay } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning } from '../../../../engine/kernel/world';
import { mend, run } from '../../../shared/test/chaos';
import { untilWritten } from '../../../shared/test/liveness';
import { leaderOf } from '../../explain/multi/cluster';
import { rules } from '../../model/multi/rules';
import { votesFrom } from '../../model/multi/slots';
import { chaos, leaders } from '../multi-fixture';
import { cardsOf, wrongCards } from '../story/chosen-cards';

const seeds = seedsOf(2000);
/** In so many runs, the cards are checked after each step. */
const runsWithCards = shareOf(80);
/** So many runs go on for seconds after the repair. That takes longer than the faults. */
const longRuns = shareOf(500);

describe('multi-paxos with all faults', () => {
  it('keeps one value for each slot, shows true cards, and after a repair chooses another value and gives all servers the same log', () => {
    for (const seed of seeds) {
      const trace = chaos(seed);
      const broken = toArray(trace.violations);
      if (broken.length > 0) expect.fail(`seed ${seed}: ${JSON.stringify(broken)}`);
      if (seed <= runsWithCards) expect(wrongCards(trace, cardsOf.multi), `seed ${seed}`).toEqual([]);
      const written = untilWritten(mend(trace), { type: 'propose', value: 'last' }, leaderOf, 3000);
      if (written === null) expect.fail(`seed ${seed}: no value is chosen after a repair`);
      if (written.violations.length > 0) expect.fail(`seed ${seed}: broken after the repair`);
      if (seed > longRuns) continue;
      const later = run(mend(trace), 3000);
      const logs = later.head.world.processes.filter(isRunning).map(({ state }) => state.context.stable.slots);
      // A server can keep votes for later slots that nobody has finished.
      const length = leaders(later)[0]?.state.context.stable.slots.votes.length ?? Number.POSITIVE_INFINITY;
      const values = logs.map((slots) => votesFrom(slots, 1, length + 1).map((vote) => vote?.value));
      const isDone = new Set(values.map((log) => log.join(' '))).size === 1;
      if (!isDone || logs.some((slots) => slots.open <= length)) expect.fail(`seed ${seed}: ${JSON.stringify(logs)}`);
      if (seed % 50 === 0) expect(toArray(replay(trace).steps)).toEqual(toArray(trace.steps));
    }
  });

  it.each(rules.filter(({ isSwitch }) => isSwitch))('breaks without the rule $id', ({ id }) => {
    const isBroken = (_: unknown, i: number): boolean => chaos(i + 1, [id]).violations.length > 0;
    expect(Array.from({ length: 1500 }).findIndex(isBroken)).not.toBe(-1);
  });
});
