import type { Cause } from '../../../../engine/contract/cause';
import type { Token } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import { slice } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import { votesCause } from '../../../shared/votes-cause';
import type { Decision } from '../../model/messages';
import { type CommitPast, choiceBefore, courseOf, type Milestone } from './course';
import { decisionToken, precommitToken, say } from './parts';
import { tokens } from './tokens';

/** The answers that the coordinator had when it chose: its votes, or the ACKs of PreCommit. A No counts among both. */
export function answersCause(past: CommitPast, reached: Milestone, asked: 'VOTE' | 'ACK'): Cause | undefined {
  const { config, rulesOff } = past.setup;
  if (rulesOff.includes('commit-needs-all-yes')) return undefined;
  const { process, facts, step } = reached;
  // More answers can arrive while it saves an abort.
  const end = facts.decision === 'abort' ? (choiceBefore(past, reached)?.index ?? step) : step;
  const heard = new Map<ProcessId, Token | undefined>();
  for (const each of slice(past.steps, courseOf(past, Number(facts.tx))?.from, end + 1)) {
    const arrival = actorOf(each) === process ? arrivalIn(each) : null;
    if (arrival === null || arrival.message.tx !== facts.tx) continue;
    const [token] = tokens(arrival.message);
    if (arrival.message.type === asked || token?.form === 'veto') heard.set(arrival.from, token);
  }
  const answers = config.participants.map((id) => ({ name: nameIn(past, id), token: heard.get(id) ?? null }));
  const { parts } = votesCause(process, answers, 'late');
  // The mark of an ACK does not say what it answers.
  return { process, parts: asked === 'ACK' ? [{ shows: precommitToken }, ...parts] : parts };
}

/** What a coordinator concludes from a disk without a decision. */
export const restartCause = (process: ProcessId, decision: Decision): Cause => ({
  process,
  parts: [{ shows: '?' }, { shows: '→' }, { shows: decisionToken(decision) }],
  note: say('cause.noDecision'),
});
