import type { Past } from '../../../../engine/contract/story';
import { toArray } from '../../../../engine/kernel/vector';
import type { ClientRequest } from '../../../../engine/kernel/world';
import { isConfirmed, targetWhileWaiting } from '../../../shared/receipts/request-history';
import { answeredBefore, isAnswered } from '../../../shared/receipts/stale-read';
import { writeIn } from '../../model/commands';
import { isUpToDate, type Position } from '../../model/log';
import type { Raft } from '../../model/state';
import { contextOf } from '../cluster';

type Asked = ClientRequest<Raft>;

/** Whether every write that can have given a read its value is older than one that was confirmed before the read began. */
export function isStale(past: Past<Raft>, asked: Asked): boolean {
  const { request } = asked;
  if (request.type !== 'get' || !isAnswered(asked) || asked.outcome.result.error !== null) return false;
  const { result, step } = asked.outcome;
  const writes = toArray(past.head.world.requests).filter(
    (each) => each.step < step && writeIn(each.request)?.key === request.key,
  );
  const sources = result.value === null ? [] : writes.filter((each) => canWrite(each, result.value));
  return answeredBefore(past.head.world, asked).some(
    (write) =>
      writes.includes(write) &&
      isConfirmed(write) &&
      !isRetry(write, writes) &&
      sources.every((source) => source !== write && isOlder(past, source, write)),
  );
}

/** Where the server of a request has put it into its log. */
export const positionOfRequest = (past: Past<Raft>, asked: Asked): Position | undefined =>
  contextOf(targetWhileWaiting(past, asked))?.waiting.find(({ request }) => request === asked.id);

/** Only its answer tells what an increment has written. */
function canWrite(asked: Asked, value: string | null): boolean {
  const write = writeIn(asked.request);
  if (write?.type === 'set') return write.value === value;
  return !isAnswered(asked) || asked.outcome.result.value === value;
}

/** A retry in a session gets a new entry, which can change nothing. */
const isRetry = ({ id, request }: Asked, writes: readonly Asked[]): boolean =>
  request.type === 'numbered' &&
  writes.some(
    ({ id: first, request: other }) =>
      first < id && other.type === 'numbered' && other.client === request.client && other.number === request.number,
  );

/** A position costs a replay, so only writes that overlap in time are compared by it. */
function isOlder(past: Past<Raft>, source: Asked, confirmed: Asked): boolean {
  if (source.step > (confirmed.outcome?.step ?? source.step)) return false;
  if (isAnswered(source) && isConfirmed(source) && source.outcome.step < confirmed.step) return true;
  const [own, other] = [source, confirmed].map((each) => positionOfRequest(past, each));
  return own === undefined || (other !== undefined && !isUpToDate(own, other));
}
