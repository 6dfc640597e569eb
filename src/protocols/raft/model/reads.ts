import type { ProcessId, RequestId } from '../../../engine/kernel/ids';
import { mapGet } from '../../../engine/kernel/persistent-map';
import { answerReads } from './commit';
import { hasLease } from './confirmation';
import { leadOf } from './lead';
import { beat } from './leading';
import type { Arrival } from './messages';
import type { Read } from './state';
import { know, reply, send, startTimer, stopTimer, type Turn } from './turn';

/** Without a lease, a server that was cut off can return an old value here (section 6.4). */
export function answerNow(turn: Turn, request: RequestId, key: string): void {
  reply(turn, request, { error: null, value: mapGet(turn.context.machine.data, key) ?? null });
}

/**
 * Section 6.4. A leader answers a read once it knows that it still leads, and that it has applied every committed
 * entry.
 */
export function readAtLeader(turn: Turn, read: Pick<Read, 'request' | 'from' | 'key' | 'number'>): void {
  if (turn.context.config.reads === 'lease' && hasLease(turn.context) && read.request !== null)
    return answerNow(turn, read.request, read.key);
  // Only a heartbeat after the question proves something. An older one may have been answered before another leader won.
  const next = leadOf(turn.context).round + 1;
  know(turn, { reads: [...turn.context.reads, { ...read, index: null, round: next }] });
  beat(turn);
}

/**
 * Section 6.4: the leader does steps 1 to 3 for the follower. A follower can ask again while its first question still
 * waits for a majority.
 */
export function readForFollower(turn: Turn, { from, message }: Arrival<'ReadIndex'>): void {
  const isKnown = turn.context.reads.some((read) => read.from === from && read.number === message.read);
  if (!isKnown) readAtLeader(turn, { request: null, from, key: '', number: message.read });
}

/** The follower asks the leader only for an index. It reads from its own state machine (section 6.4, steps 4 and 5). */
export function readAtFollower(turn: Turn, leader: ProcessId, read: Pick<Read, 'request' | 'key' | 'number'>): void {
  const { reads, stable } = turn.context;
  // Each read would delay the retry of those before it.
  if (!reads.some(isOpen)) waitForIndex(turn);
  know(turn, { reads: [...reads, { ...read, from: null, index: null, round: 0 }] });
  send(turn, leader, { type: 'ReadIndex', term: stable.term, read: read.number });
}

/**
 * Asks the leader about all open reads again, because a message can be lost or the last leader can have died. Servers repeat a
 * request without an answer (section 3.3). etcd waits 500 ms before that, half of its election timeout.
 */
export function askAgain(turn: Turn): void {
  const { self, leader, reads, stable } = turn.context;
  const open = reads.filter(isOpen);
  if (leader === null || leader === self || open.length === 0) return;
  for (const { number } of open) send(turn, leader, { type: 'ReadIndex', term: stable.term, read: number });
  waitForIndex(turn);
}

const isOpen = ({ index }: Read): boolean => index === null;
const waitForIndex = (turn: Turn): void => startTimer(turn, 'readRetry', turn.context.config.electionTimeout[0] / 2);

export function noteReadIndex(turn: Turn, { message }: Arrival<'ReadIndexReply'>): void {
  const reads = turn.context.reads.map((read) =>
    read.number === message.read ? { ...read, index: message.index } : read,
  );
  know(turn, { reads });
  if (!reads.some(isOpen)) stopTimer(turn, 'readRetry');
  answerReads(turn);
}
