import { worldAt } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import { processOf } from '../../../engine/kernel/world';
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
      if (participants.includes(own.id)) return timeoutTexts(trace, step, own.id);
      let chosen = step;
      while (contextOf(coordinatorAt(chosen - 1))?.decision) chosen--;
      if (['foundNothing', 'returns.forgot', 'restored'].includes(kind)) {
        const tx = transaction(pastAt(trace, step));
        const outcome = variant === 'presumed-commit' && contextOf(own).tx !== tx ? 'commit' : 'abort';
        return decisionIn(coordinatorAt(chosen - 1).disk.stable.log, tx) ? [] : [`no decision on disk → ${outcome}`];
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
        (countsAcks ? 'PreCommit: ' : '') +
          answersText(
            participants.map((id) => [name(id), answerOf(id)]),
            'no answer',
            countsAcks ? 'ACK' : 'Yes',
          ),
      ];
    },
  );

/** What the last timeout of a participant has done, by the states of its machine. */
function timeoutTexts(trace, step, id) {
  const { index } = toArray(trace.steps, 0, step + 1).findLast(
    ({ occurrence }) => occurrence.process === id && occurrence.event?.timer === 'decision',
  );
  const [before, after] = [index - 1, index].map((each) => processOf(worldAt(trace, each), id).state.value);
  if (before === after) return ['timeout → ask (got no decision)'];
  if (trace.setup.config.variant === 'skeen') return ['timeout → take over (got no decision)'];
  return [`timeout, ${before === 'prepared' ? 'has' : 'no'} PreCommit → ${/commit|abort/.exec(after)}`];
}
