import { expect, it } from 'vitest';
import { seedsOf } from '../../../../../test/share';
import { judgeEnd } from '../../../../engine/kernel/answers';
import { isRunning, processOf } from '../../../../engine/kernel/world';
import { momentsOf } from '../../../shared/test/answers';
import { answers } from '../../explain/answers';
import { chancesIn } from '../../explain/answers/chances';
import { showElection } from '../../explain/answers/show-election';
import { lastIndex } from '../../model/log';
import { chaos } from './chaos';

it.each(seedsOf(40))('accuses no state of run %i, and elects exactly the servers that can win', (seed) => {
  const moments = momentsOf(chaos(seed), 12);
  expect(moments.flatMap((past) => judgeEnd(answers, past).impossible)).toEqual([]);
  for (const past of moments.slice(0, 3)) {
    const { topics, facts } = answers.ask(past.head.world);
    for (const { process, show } of topics[0].findings.filter((each) => each.show)) {
      const shown = show(past);
      const winner = shown && processOf(shown.head.world, process);
      expect(winner?.state.value, `S${process} after ${past.steps.length} steps`).toBe('leader');
      expect(lastIndex(winner.state.context.stable.log)).toBeGreaterThan(facts.keptThrough);
    }
  }
  // A candidate can still win its present term, with votes that it has already got.
  const { world } = moments[0].head;
  const followers = world.processes.filter(isRunning).filter(({ state }) => state.value === 'follower');
  const loser = chancesIn(world).find(({ id, canWin }) => !canWin && followers.some((each) => each.id === id));
  if (loser) expect(showElection(moments[0], loser.id) === null).toBe(true);
});
