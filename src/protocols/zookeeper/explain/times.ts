import type { Network, TimeNote } from '../../../engine/contract/time-settings';
import { longestMs, spreadOf, timeRows, waitNote } from '../../shared/time-rows';
import { retryPause } from '../model/discovery/learner';
import { settings } from './dialect/setup-reader';

/** An ensemble with clients has the same ones. */
export const times = { rows: timeRows(settings), notes, tick: 'tickTime', areGenerous: true };

function notes(network: Network): readonly TimeNote[] {
  const jitter = spreadOf(network.latency);
  const answer = longestMs(network, { messages: 2, writes: 1 }) + jitter;
  // The leader pings twice in a tick, and hears only the replies.
  const gap = (network.times.tickTime?.[0] ?? 0) / 2 + 2 * jitter;
  // A follower can dial before its leader listens, and then dials again.
  const joining = longestMs(network, { messages: 4, writes: 3 }) + jitter + retryPause;
  return [
    { key: 'tickTime', hint: 'network.hint.tick' },
    { key: 'syncLimit', hint: 'network.hint.sync', values: { answer, gap }, neededMs: Math.max(answer, gap) },
    waitNote('initLimit', 'init', joining),
  ];
}
