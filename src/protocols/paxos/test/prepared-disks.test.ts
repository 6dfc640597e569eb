import { expect, it } from 'vitest';
import { shippedQuestions } from '../../../cli/study-files';
import type { Setup } from '../../../engine/kernel/world';
import { poseNear } from '../../../features/practice/model/pose';
import { majority } from '../../shared/quorum';
import { entries } from '../entries';
import type { Paxos } from '../model/state';

const prepared = shippedQuestions().filter(({ setup }) => setup.protocol === 'paxos' && setup.disks !== undefined);

// A proposer sends a value only after its promises, so any other picture is impossible.
it.each(prepared)('in the question $id, a majority has promised each accepted ballot', (question) => {
  const posed = poseNear(question, 1, entries);
  const { processes, config } = (posed.ok && posed.value.whole.setup) as Setup<Paxos>;
  const disks = processes.map(({ stable }) => stable);
  for (const { ballot } of disks.flatMap(({ accepted }) => accepted ?? []))
    expect(disks.filter(({ promised }) => promised >= ballot).length).toBeGreaterThanOrEqual(
      majority(config.acceptors.length),
    );
});
