import type { Sentence } from '../../../../engine/kernel/sentence';
import { last, toArray } from '../../../../engine/kernel/vector';
import { comingMessages } from '../../../shared/receipts/coming-messages';
import { transactionId } from '../../model/messages';
import type { CommitProcess } from '../../model/processes';
import { contextOf } from '../../model/processes';
import { decisionIn } from '../../model/records';
import { type CommitPast, courseOf, decisionsIn } from './course';
import { say } from './parts';

/** What has become of the newest request, if it is a transfer. Null if the processes disagree. */
export function outcome(past: CommitPast): Sentence | null {
  const { requests, processes } = past.head.world;
  const newest = last(requests);
  if (newest?.request.type !== 'transfer') return null;
  const isOnly = toArray(requests).filter(({ request }) => request.type === 'transfer').length === 1;
  const sentence = (state: string): Sentence => say('outcome', { state, isOnly });
  const course = courseOf(past, requests.length);
  if (course === null) return sentence(newest.outcome?.type === 'lost' ? 'lost' : 'queued');
  const saved = processes.flatMap(({ disk }) => decisionIn(disk.stable.log, transactionId(course.tx)) ?? []);
  const [decision = 'open', other] = new Set([...saved, ...decisionsIn(course).values()]);
  if (decision === 'open' && isForgotten(past, course.tx)) return sentence('lost');
  return other === undefined ? sentence(decision) : null;
}

/** No memory, disk or message has the transaction, so it will never be decided. */
export const isForgotten = ({ head: { world } }: CommitPast, tx: number): boolean =>
  !world.processes.some((each) => knowsOf(each, tx)) && !comingMessages(world).some((message) => message.tx === tx);

/** Whether a process has a transaction in its memory or on its disk. */
export const knowsOf = (process: CommitProcess, tx: number): boolean =>
  contextOf(process)?.tx === tx || process.disk.stable.log.some((record) => record.tx === tx);
