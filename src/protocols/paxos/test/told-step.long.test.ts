import { expect, it } from 'vitest';
import { runOf, scenariosIn } from '../../../../test/algorithms/describe-algorithms';
import { entries } from '../../../cli/entries';
import { arrivalIn } from '../../../engine/kernel/run';
import { at, slice } from '../../../engine/kernel/vector';
import { tell } from '../../../engine/story/telling';
import { toldStep } from '../../../ui/views/algorithm/told-step';
import { paxos } from '..';
import { multi } from '../algorithm/multi';

/** The votes for b and c come while the disks still write the vote for a, so they share the next write. */
const overlapping = `---
protocol: multi-paxos
servers: 3
timing: {latency: 1ms, disk: 5ms}
---
run 1ms
timer S1 silence in 0ms
run until leads
run settled
S1 propose a
run 2ms
S1 propose b
run 1ms
S1 propose c
run settled
`;

it('shows a vote in the slot that the sentence calls chosen', () => {
  const { story } = entries.find(({ protocol }) => protocol.id === 'multi-paxos');
  const texts = scenariosIn(new URL('scenarios/', paxos.home)).filter((text) => text.includes('protocol: multi-paxos'));
  expect.hasAssertions();
  for (const trace of [...texts, overlapping].map(runOf))
    for (const scene of slice(tell(trace, story).scenes, 0)) {
      if (scene.claim.kind !== 'slotChosen') continue;
      const { index, line } = toldStep(multi, trace, scene);
      expect(['multi.accept', 'multi.vote']).toContain(line?.id);
      if (line.id === 'multi.accept')
        expect(arrivalIn(at(trace.steps, index)).message.slot).toBe(scene.claim.says.values.slot);
    }
});
