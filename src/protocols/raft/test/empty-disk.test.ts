import { describe, expect, it } from 'vitest';
import { seedsOf } from '../../../../test/share';
import { diceOf } from '../../../engine/kernel/dice';
import { mend, run, tryAct } from '../../shared/test/chaos';
import { played } from './played';
import { begun, disturbed } from './properties/chaos';

const fiveServers = (more: string): string => `---\nprotocol: raft\nservers: 5\n${more}---\nrun settled\n`;

describe('a server that returns with an empty disk', () => {
  it.each(['one', 'length', 'term', 'hint'])('gets the whole log again (back-off %s)', (backOff) => {
    const writes = 'leader set x "1"\nleader set x "2"\nleader set x "3"\nrun settled\n';
    const config = `config: {backOff: ${backOff}, batch: 1}\n`;
    played(`${fiveServers(config)}${writes}wipe S1\nstart S1\nrun 1s\nexpect S1 log 1 1 1 1\nexpect S1 value x 3`);
  });

  it('does not make messages multiply', () => {
    const lost = 'leader set x "1"\nrun 1ms\nwipe S1\nstart S1\nrun settled\n';
    const trace = played(`${fiveServers('seed: 3\n')}${lost}leader set x "7"\nrun committed\npause leader\nrun 1s`);
    expect(trace.steps.length).toBeLessThan(500);
  });

  it('leaves only heartbeats after a repair, whatever else failed', () => {
    for (const seed of seedsOf(40)) {
      const dice = diceOf(seed, 'raft empty disks');
      let trace = begun(dice, seed, []);
      for (let left = dice.number(5, 20); left > 0; left--) {
        trace = disturbed(dice, trace);
        if (!dice.isLucky(0.3)) continue;
        const process = dice.pick(trace.setup.processes.map(({ id }) => id));
        trace = run(tryAct(tryAct(trace, { type: 'wipe', process }), { type: 'start', process }), 30);
      }
      const repaired = run(mend(trace), 3000);
      const more = run(repaired, 1000).steps.length - repaired.steps.length;
      if (more > 300) expect.fail(`seed ${seed}: ${more} steps in a second`);
    }
  });
});
