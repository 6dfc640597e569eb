import { worldAt } from '../../../engine/kernel/run';
import { answersText, falseCauses } from '../../shared/test/causes';
import { pastAt } from '../../shared/test/play';
import { contextOf } from '../model/processes';
import { decisionIn } from '../model/records';
import { transaction } from './story/evidence';

/** A cause has what the coordinator knew when it chose. */
export const checkCauses = (play) =>
  falseCauses(
    play,
    ['commit', 'abort', 'precommits', 'withoutSome', 'foundNothing'],
    ({ trace, step, claim: { kind }, own, name }) => {
      const { participants, variant } = trace.setup.config;
      const coordinatorAt = (index) => worldAt(trace, index).processes.find(({ id }) => id === own.id);
      let chosen = step;
      while (contextOf(coordinatorAt(chosen - 1))?.decision) chosen--;
      if (['foundNothing', 'returns.forgot', 'restored'].includes(kind)) {
        const tx = transaction(pastAt(trace, step));
        const outcome = variant === 'presumed-commit' && contextOf(own).tx !== tx ? 'commit' : 'abort';
        return decisionIn(coordinatorAt(chosen - 1).disk.stable.log, tx)
          ? []
          : [`? → ${outcome}; found no decision on disk`];
      }
      const { votes, hasPrecommitted, acks: now } = contextOf(coordinatorAt(chosen));
      // It forgets the ACKs when it announces its decision.
      const acks = [...contextOf(coordinatorAt(chosen - 1)).acks, ...now];
      const countsAcks = hasPrecommitted && ['commit', 'abort'].includes(kind);
      const answerOf = (id) => {
        if (countsAcks && votes[id] !== 'NO') return acks.includes(id) ? 'ACK' : undefined;
        return { YES: 'Yes', NO: 'No' }[votes[id]];
      };
      return [
        (countsAcks ? 'PreCommit ' : '') +
          answersText(
            participants.map((id) => [name(id), answerOf(id)]),
            'no answer',
          ),
      ];
    },
  );
