import type { Sentence } from '../../../../engine/kernel/describe';
import { last } from '../../../../engine/kernel/vector';
import { transactionId } from '../../model/messages';
import { decisionIn } from '../../model/records';
import { type CommitPast, courseOf, decisionsIn } from './course';
import { say } from './parts';

/** What has become of the newest request, if it is a transfer. Null if the processes disagree. */
export function outcome(past: CommitPast): Sentence | null {
  const { requests, processes } = past.head.world;
  const newest = last(requests);
  if (newest?.request.type !== 'transfer') return null;
  const sentence = (state: string): Sentence => say('outcome', { state, isOnly: requests.length === 1 });
  const course = courseOf(past, requests.length);
  if (course === null) return sentence(newest.outcome?.type === 'lost' ? 'lost' : 'queued');
  const saved = processes.flatMap(({ disk }) => decisionIn(disk.stable.log, transactionId(course.tx)) ?? []);
  const [decision = 'open', other] = new Set([...saved, ...decisionsIn(course).values()]);
  return other === undefined ? sentence(decision) : null;
}
