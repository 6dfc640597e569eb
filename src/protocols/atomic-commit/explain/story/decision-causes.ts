import type { Cause } from '../../../../engine/contract/cause';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import { votesCause } from '../../../shared/votes-cause';
import type { Decision } from '../../model/messages';
import { type CommitPast, choiceBefore, courseOf, type Milestone } from './course';
import { say } from './parts';
import { tokens } from './tokens';

/** The answers that the coordinator had when it chose: its votes, or the ACKs of PreCommit. A No counts among both. */
export function answersCause(past: CommitPast, reached: Milestone, asked: 'VOTE' | 'ACK'): Cause | undefined {
  const { config, rulesOff } = past.setup;
  if (rulesOff.includes('commit-needs-all-yes')) return undefined;
  const { process, facts, step } = reached;
  // More answers can arrive while it saves an abort.
  const end = facts.decision === 'abort' ? (choiceBefore(past, reached)?.index ?? step) : step;
  const heard = new Map<ProcessId, boolean>();
  for (const each of slice(past.steps, courseOf(past, Number(facts.tx))?.from, end + 1)) {
    const arrival = actorOf(each) === process ? arrivalIn(each) : null;
    if (arrival === null || arrival.message.tx !== facts.tx) continue;
    const isNo = tokens(arrival.message)[0]?.form === 'veto';
    if (arrival.message.type === asked || isNo) heard.set(arrival.from, !isNo);
  }
  const answers = config.participants.map((id) => ({ name: nameIn(past, id), isYes: heard.get(id) ?? null }));
  if (asked === 'VOTE') return votesCause(process, answers, 'late');
  const { lines } = votesCause(process, answers, 'late', 'ACK');
  // An ACK does not say what it answers.
  return { process, lines: [['PreCommit:', ...(lines[0] ?? [])], ...lines] };
}

/** What a coordinator concludes from a disk without a decision. */
export const restartCause = (process: ProcessId, decision: Decision): Cause => ({
  process,
  lines: [say('cause.noDecision'), say('cause.noDecision.short'), '?'].map((found) => [found, '→', decision]),
});
