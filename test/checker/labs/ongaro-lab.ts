import type { Space } from '../../../src/engine/checker/search';
import { type Action, Bits, count, labOf, newRow } from './lab';

/**
 * TLC has counted runs with one new term and one value. So a term is old or new, a log is only a length, and logs never conflict.
 * Variables that follow from others within these bounds are left out.
 */
export interface OngaroLab {
  readonly servers: number;
  readonly longestLog: 0 | 1;
  /** In the network at once. All are different, so none can be duplicated. */
  readonly messages: number;
  /** Restarts and lost messages. */
  readonly faults: boolean;
}

/** `length` is that of the sender's log. `flag` says yes in an answer, and says that the entry is committed in an append. */
interface Message {
  readonly type: number;
  readonly from: number;
  readonly to: number;
  readonly length: number;
  readonly flag: number;
  /** The entries before those of an append, or those that an answer confirms. */
  readonly index: number;
}
const [request, answer, append, appended] = [0, 1, 2, 3] as const;
const keyOf = ({ type, from, to, length, flag, index }: Message): number =>
  type | (from << 2) | (to << 5) | (length << 8) | (flag << 9) | (index << 10);

/** The cells of a server that survive a restart. `won` is history: the votes with which it was elected. */
const [isNew, vote, log, won] = [0, 1, 2, 3] as const;
/** Its other cells. From `answered` on, they have a bit for each server. */
const [role, commit, answered, granted, matched, cells] = [4, 5, 6, 7, 8, 9] as const;
const [follower, candidate, leader] = [0, 1, 2] as const;

/** Raft with the steps and the history variables of Ongaro's specification. A message leaves the network when it is handled. */
export function ongaroLab(lab: OngaroLab): Space {
  const spec = new Specification(lab);
  return labOf(
    spec.row,
    (add) => spec.enabled(add),
    () => spec.found(),
  );
}

type Add = (action: Action) => void;

class Specification {
  readonly row = newRow();
  readonly #lab: OngaroLab;
  readonly #servers: readonly number[];
  readonly #network: Bits<Message>;

  constructor(lab: OngaroLab) {
    this.#lab = lab;
    this.#servers = [...Array(lab.servers).keys()];
    this.#network = new Bits(this.row, 1 + lab.servers * cells);
  }

  enabled(addPlain: Add): void {
    // The first cell is history too: all logs that there were before the last step.
    const logs = this.#servers.reduce((all, server) => all | (1 << this.#get(server, log)), this.row.get(0));
    const add: Add = (action) =>
      addPlain(() => {
        this.row.set(0, logs);
        action();
      });
    const waiting = this.#network.all();
    for (const server of this.#servers) {
      this.#alone(server, add);
      if (waiting.length < this.#lab.messages) for (const to of this.#servers) this.#sending(server, to, add);
    }
    for (const message of waiting) {
      this.#receiving(message, add);
      if (this.#lab.faults) add(() => this.#network.delete(keyOf(message)));
    }
  }

  found(): string | null {
    return this.#servers.filter((server) => this.#get(server, won) > 0).length > 1 ? 'two leaders in a term' : null;
  }

  #alone(server: number, add: Add): void {
    const [is, length, votes] = [this.#get(server, role), this.#get(server, log), this.#get(server, granted)];
    if (this.#get(server, isNew) === 0)
      add(() => {
        this.#set(server, isNew, 1);
        this.#set(server, role, candidate);
      });
    if (is === candidate && this.#isMajority(votes))
      add(() => {
        this.#set(server, role, leader);
        this.#set(server, won, votes);
      });
    if (is === leader && length < this.#lab.longestLog) add(() => this.#set(server, log, 1));
    if (is === leader)
      add(() => {
        if (this.#isMajority(this.#get(server, matched) | (1 << server))) this.#set(server, commit, length);
      });
    if (this.#lab.faults)
      add(() => {
        for (let cell: number = role; cell < cells; cell++) this.#set(server, cell, 0);
      });
  }

  /** A candidate also asks itself. */
  #sending(from: number, to: number, add: Add): void {
    const [is, length] = [this.#get(from, role), this.#get(from, log)];
    if (is === candidate && this.#bit(from, answered, to) === 0)
      this.#send({ type: request, from, to, length, flag: 0, index: 0 }, add);
    if (is === leader && to !== from)
      this.#send(
        { type: append, from, to, length, flag: this.#get(from, commit), index: this.#bit(from, matched, to) },
        add,
      );
  }

  /** A message stays while its receiver takes the new term, steps down or stores the entry. Each of these is a step. */
  #receiving(message: Message, add: Add): void {
    const { type, to, length } = message;
    if (this.#get(to, isNew) === 0) add(() => this.#set(to, isNew, 1));
    else if (type === answer || type === appended) add(() => this.#count(message));
    else if (type === request) this.#voting(message, add);
    else if (this.#get(to, role) === candidate) add(() => this.#set(to, role, follower));
    else if (length > this.#get(to, log)) add(() => this.#set(to, log, length));
    else
      this.#send({ type: appended, from: to, to: message.from, length: 0, flag: 1, index: length }, add, () => {
        this.#network.delete(keyOf(message));
        this.#set(to, commit, message.flag);
      });
  }

  #voting(message: Message, add: Add): void {
    const { from, to } = message;
    const length = this.#get(to, log);
    const isYes = message.length >= length && [0, from + 1].includes(this.#get(to, vote));
    this.#send({ type: answer, from: to, to: from, length, flag: Number(isYes), index: 0 }, add, () => {
      this.#network.delete(keyOf(message));
      if (isYes) this.#set(to, vote, from + 1);
    });
  }

  /** A server counts answers in any role. */
  #count(message: Message): void {
    const { type, from, to, flag, index } = message;
    const note = (cell: number, bit: number) =>
      this.#set(to, cell, (this.#get(to, cell) & ~(1 << from)) | (bit << from));
    this.#network.delete(keyOf(message));
    if (type === appended) note(matched, index);
    else note(answered, 1);
    if (type === answer && flag === 1) note(granted, 1);
  }

  #send(message: Message, add: Add, also?: Action): void {
    const key = keyOf(message);
    if (this.#network.has(key)) return;
    add(() => {
      also?.();
      this.#network.add(key, message);
    });
  }

  #isMajority(servers: number): boolean {
    return 2 * count(servers) > this.#lab.servers;
  }

  #bit(server: number, cell: number, other: number): number {
    return (this.#get(server, cell) >>> other) & 1;
  }

  #get(server: number, cell: number): number {
    return this.row.get(1 + server * cells + cell);
  }

  #set(server: number, cell: number, value: number): void {
    this.row.set(1 + server * cells + cell, value);
  }
}
