import type { TimeSettings } from '../../../engine/contract/time-settings';
import { longestMs, spreadOf, timeRows, waitNote } from '../../shared/time-rows';
import type { AtomicCommit } from '../model/state';
import { sendGap } from '../model/turn';
import { settings } from './dialect/setup-reader';

export const times: TimeSettings<AtomicCommit> = {
  rows: timeRows(settings),
  notes(network, { variant, participants }) {
    // A process sends its messages one after the other.
    const sending = (participants.length + 1) * sendGap;
    const exchange = (writes: number): number => longestMs(network, { messages: 2, writes }) + sending;
    // The first to answer waits for the last one, for the coordinator's disk, and for the next message.
    const decision = exchange(1) + spreadOf(network.latency) + spreadOf(network.disk);
    return [
      // In the book variant, a participant votes before it writes anything.
      waitNote('voteTimeout', 'votes', exchange(variant === 'book' ? 0 : 1)),
      variant === 'presumed-commit'
        ? { key: 'ackTimeout', hint: 'network.hint.abortAcks' }
        : waitNote('ackTimeout', 'acks', exchange(1)),
      waitNote('decisionTimeout', 'decision', decision),
      // It starts only after another timeout has fired, so it has no shaded part.
      { key: 'terminationTimeout', hint: 'network.hint.termination', values: { time: exchange(0) } },
      { key: 'requestTimeout', hint: 'network.hint.request' },
    ];
  },
  unusedIn: ({ variant }) => (variant === 'skeen' ? [] : ['terminationTimeout']),
};
