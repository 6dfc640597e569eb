import type { Sentence } from '../../../../engine/kernel/sentence';
import { last, toArray } from '../../../../engine/kernel/vector';
import { comingMessages } from '../../../shared/receipts/coming-messages';
import { transactionId } from '../../model/messages';
import type { CommitProcess } from '../../model/processes';
import { contextOf } from '../../model/processes';
import { decisionIn } from '../../model/records';
import { type CommitPast, type Course, decisionsIn } from './course';
import { say } from './parts';

/** The decision on the newest request, which is the transfer of `course`. Null if the processes disagree. */
export function outcome(past: CommitPast, course: Course): Sentence | null {
  const { requests, processes } = past.head.world;
  if (last(requests)?.request.type !== 'transfer') return null;
  const isOnly = toArray(requests).filter(({ request }) => request.type === 'transfer').length === 1;
  const saved = processes.flatMap(({ disk }) => decisionIn(disk.stable.log, transactionId(course.tx)) ?? []);
  const [state, other] = new Set([...saved, ...decisionsIn(course).values()]);
  return state !== undefined && other === undefined ? say('outcome', { state, isOnly }) : null;
}

/** No memory, disk or message has the transaction, so it will never be decided. */
export const isForgotten = ({ head: { world } }: CommitPast, tx: number): boolean =>
  !world.processes.some((each) => knowsOf(each, tx)) && !comingMessages(world).some((message) => message.tx === tx);

/** Whether a process has a transaction in its memory or on its disk. */
export const knowsOf = (process: CommitProcess, tx: number): boolean =>
  contextOf(process)?.tx === tx || process.disk.stable.log.some((record) => record.tx === tx);
