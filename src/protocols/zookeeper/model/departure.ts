import type { Facts } from '../../../engine/kernel/protocol';
import { lastZxidOf } from './data/database';
import type { Departure, ServerContext } from './state';
import { because, know, reach, type Turn } from './turn';
import { shortZxid } from './zxid';

/**
 * Ends the role of a server. The chart then returns to LOOKING, once the disk has finished. The server reaches the
 * milestone only then, so a scenario that runs up to it always finds the server in its next election.
 */
export function depart(turn: Turn, departure: Departure, milestone: 'leaderLost' | 'quorumLost', facts: Facts): void {
  if (mustAwaitDisk(turn.context)) know(turn, { milestoneDue: { milestone, facts } });
  else reach(turn, milestone, facts);
  know(turn, { departure });
}

/**
 * Whether the disk still writes an epoch or a part of the log (SyncRequestProcessor.shutdown). A snapshot of the same
 * log does not count, because ZooKeeper writes it in a thread that nothing waits for.
 */
export const mustAwaitDisk = ({ asked, durable, rulesOff }: ServerContext): boolean =>
  !rulesOff.includes('disk-before-vote') &&
  (asked.acceptedEpoch !== durable.acceptedEpoch ||
    asked.currentEpoch !== durable.currentEpoch ||
    asked.history.length !== durable.history.length ||
    lastZxidOf(asked) !== lastZxidOf(durable));

export const awaitDisk = (turn: Turn): void =>
  because(turn, 'disk-before-vote', { lastZxid: shortZxid(lastZxidOf(turn.context.asked)) });

export function finishLeaving(turn: Turn): void {
  const { milestoneDue } = turn.context;
  if (milestoneDue !== null) reach(turn, milestoneDue.milestone, milestoneDue.facts);
  know(turn, { milestoneDue: null });
}
