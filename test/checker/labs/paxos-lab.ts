import type { Space } from '../../../src/engine/checker/search';
import { type Action, Bits, count, labOf, newRow } from './lab';

export interface PaxosLab {
  readonly acceptors: number;
  /** The sizes of the quorums of both phases, or a grid with two columns. */
  readonly quorums: readonly [promise: number, accept: number] | 'grid';
  readonly lastBallot: number;
}

/** Ballots count from 1 here, so that 0 is “none”. The values are 1 and 2. */
interface Message {
  readonly type: typeof prepare | typeof promise | typeof accept | typeof accepted;
  readonly ballot: number;
  readonly from: number;
  readonly voted: number;
  readonly value: number;
}
const [prepare, promise, accept, accepted] = [0, 1, 2, 3] as const;

/** Paxos with the set of all messages ever sent, as in Lamport's specification. TLC has counted its states. */
export function paxosLab({ acceptors, quorums, lastBallot }: PaxosLab): Space {
  const row = newRow();
  const sent = new Bits<Message>(row, 2 * acceptors);
  const send = (type: Message['type'], ballot: number, from = 0, voted = 0, value = 0): void =>
    sent.add((((type * 16 + ballot) * 16 + from) * 16 + voted) * 4 + value, { type, ballot, from, voted, value });
  const sets = Array.from({ length: 1 << acceptors }, (_, bits) => bits);
  const [promising = [], accepting = []] =
    quorums === 'grid'
      ? [
          [0b0101, 0b1010],
          [0b0011, 0b1100],
        ]
      : quorums.map((size) => sets.filter((bits) => count(bits) === size));

  /** A bit for each value that some quorum of promises allows in this ballot. */
  function allowed(messages: readonly Message[], ballot: number): number {
    const promises = messages.filter((each) => each.type === promise && each.ballot === ballot);
    const have = promises.reduce((bits, { from }) => bits | (1 << from), 0);
    let values = 0;
    for (const quorum of promising) {
      if ((quorum & have) !== quorum) continue;
      const newest = promises.reduce<Message | null>(
        (best, each) => ((quorum >>> each.from) & 1 && each.voted > (best?.voted ?? 0) ? each : best),
        null,
      );
      values |= newest === null ? 0b110 : 1 << newest.value;
    }
    return values;
  }

  const promiseTo =
    (acceptor: number, ballot: number): Action =>
    () => {
      const vote = row.get(acceptors + acceptor);
      row.set(acceptor, ballot);
      send(promise, ballot, acceptor, vote >>> 2, vote & 3);
    };
  const voteFor =
    (acceptor: number, { ballot, value }: Message): Action =>
    () => {
      row.set(acceptor, ballot);
      row.set(acceptors + acceptor, ballot * 4 + value);
      send(accepted, ballot, acceptor, 0, value);
    };

  function enabled(add: (action: Action) => void): void {
    const messages = sent.all();
    for (let ballot = 1; ballot <= lastBallot + 1; ballot++) {
      add(() => send(prepare, ballot));
      if (messages.some((each) => each.type === accept && each.ballot === ballot)) continue;
      const values = allowed(messages, ballot);
      for (const value of [1, 2]) if ((values >>> value) & 1) add(() => send(accept, ballot, 0, 0, value));
    }
    for (const message of messages)
      for (let acceptor = 0; acceptor < acceptors; acceptor++) {
        if (message.type === prepare && message.ballot > row.get(acceptor)) add(promiseTo(acceptor, message.ballot));
        if (message.type === accept && message.ballot >= row.get(acceptor)) add(voteFor(acceptor, message));
      }
  }

  function found(): string | null {
    const voters: number[] = [];
    let chosen = 0;
    for (const { type, ballot, from, value } of sent.all()) {
      if (type !== accepted) continue;
      const have = (voters[ballot] ?? 0) | (1 << from);
      voters[ballot] = have;
      if (accepting.some((quorum) => (quorum & have) === quorum)) chosen |= 1 << value;
    }
    return chosen === 0b110 ? 'two values are chosen' : null;
  }

  return labOf(row, enabled, found);
}
