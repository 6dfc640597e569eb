import type { Space } from '../../../src/engine/checker/search';
import { type Action, Bits, count, labOf, newRow } from './lab';

export interface RaftLab {
  readonly servers: number;
  readonly lastTerm: number;
  readonly longestLog: number;
  readonly restarts?: boolean;
  readonly symmetry?: boolean;
}

/** A message, or a fact of the history. `index` and `entry` are the last entry of a candidate, or the one before the new one. */
interface Fact {
  readonly type: (typeof types)[keyof typeof types];
  readonly term: number;
  readonly from: number;
  readonly to: number;
  readonly index: number;
  readonly entry: number;
  readonly next: number;
  readonly commit: number;
}
const types = { request: 0, vote: 1, append: 2, appended: 3, led: 4, committed: 5 } as const;

/** The cells of a server. A vote is the server plus 1. A log has three bits for the term of each entry. */
const [term, role, vote, log, commit, cells] = [0, 1, 2, 3, 4, 5] as const;
const [follower, candidate, leader] = [0, 1, 2] as const;

const lengthOf = (entries: number): number => Math.ceil((32 - Math.clz32(entries)) / 3);
const termAt = (entries: number, index: number): number => (index === 0 ? 0 : (entries >>> (3 * index - 3)) & 7);
const withEntry = (entries: number, index: number, entry: number): number =>
  (entries & ((1 << (3 * index - 3)) - 1)) | (entry << (3 * index - 3));

/** Raft with the set of all messages ever sent, and the history of leaders and commits. TLC has counted its states. */
export function raftLab(lab: RaftLab): Space {
  const spec = new Specification(lab);
  const space = labOf(
    spec.row,
    (add) => spec.enabled(add),
    () => spec.found(),
  );
  const orders = ordersOf([...Array(lab.servers).keys()]);
  return lab.symmetry ? { ...space, fold: () => spec.fold(orders) } : space;
}

/** The new name of each server. */
type Order = readonly number[];

const ordersOf = (names: Order): readonly Order[] =>
  names.length === 0
    ? [[]]
    : names.flatMap((name, i) => ordersOf(names.toSpliced(i, 1)).map((rest) => [name, ...rest]));

class Specification {
  readonly row = newRow();
  readonly #lab: RaftLab;
  readonly #facts: Bits<Fact>;

  constructor(lab: RaftLab) {
    this.#lab = lab;
    this.#facts = new Bits(this.row, lab.servers * cells);
  }

  enabled(add: (action: Action) => void): void {
    const { servers, lastTerm, restarts } = this.#lab;
    const facts = this.#facts.all();
    for (let server = 0; server < servers; server++) {
      const [own, is] = [this.#get(server, term), this.#get(server, role)];
      if (is !== leader && own < lastTerm) add(() => this.#timeout(server));
      if (is === candidate && this.#isMajority(server, facts, (each) => each.type === types.vote))
        add(() => this.#lead(server));
      if (is === leader) this.#leading(server, facts, add);
      if (restarts) add(() => this.#restart(server));
      for (const fact of facts) {
        if (fact.term < own || fact.from === server) continue;
        if (fact.type === types.request) add(() => this.#answer(server, fact));
        if (fact.type === types.append && (is !== leader || fact.term > own)) add(() => this.#append(server, fact));
      }
    }
  }

  found(): string | null {
    const facts = this.#facts.all().filter(({ type }) => type >= types.led);
    for (const a of facts)
      for (const b of facts) {
        if (a.type === types.led && b.type === types.led && a.term === b.term && a.from !== b.from)
          return 'two leaders in a term';
        if (a.type === types.committed && b.type === a.type && a.index === b.index && a.entry !== b.entry)
          return 'two entries are committed';
      }
    return null;
  }

  /** Of the orders that sort the servers, takes the one with the smallest fingerprint. Returns how many rows that stands for. */
  fold(orders: readonly Order[]): number {
    const [old, facts] = [this.row.cells.slice(0, this.#lab.servers * cells), this.#facts.all()];
    const rankOf = (server: number): number =>
      this.#get(server, log) * 32 + this.#get(server, term) * 4 + this.#get(server, role);
    const sorting = orders.filter((to) =>
      to.every((name, server) => name === 0 || rankOf(to.indexOf(name - 1)) <= rankOf(server)),
    );
    const prints = sorting.map((to) => {
      this.#rename(old, facts, to);
      return (this.row.high >> 11) * 2 ** 32 + this.row.low;
    });
    const least = Math.min(...prints);
    if (prints.at(-1) !== least) this.#rename(old, facts, sorting[prints.indexOf(least)] ?? []);
    return orders.length / prints.filter((print) => print === least).length;
  }

  #rename(old: Int32Array, facts: readonly Fact[], order: Order): void {
    const name = (server: number): number => order[server] ?? server;
    old.forEach((value, column) => {
      const cell = column % cells;
      this.#set(name(Math.floor(column / cells)), cell, cell === vote && value > 0 ? name(value - 1) + 1 : value);
    });
    this.#facts.clear();
    for (const { type, term: own, from, to, index, entry, next, commit: committed } of facts) {
      const isAnswer = type === types.vote || type === types.appended;
      this.#note(
        type,
        own,
        type === types.committed ? 0 : name(from),
        isAnswer ? name(to) : 0,
        index,
        entry,
        next,
        committed,
      );
    }
  }

  #leading(server: number, facts: readonly Fact[], add: (action: Action) => void): void {
    const [own, entries] = [this.#get(server, term), this.#get(server, log)];
    const length = lengthOf(entries);
    if (length < this.#lab.longestLog) add(() => this.#set(server, log, withEntry(entries, length + 1, own)));
    for (let index = 0; index <= length; index++) {
      add(() =>
        this.#note(
          types.append,
          own,
          server,
          0,
          index,
          termAt(entries, index),
          termAt(entries, index + 1),
          this.#get(server, commit),
        ),
      );
      if (index <= this.#get(server, commit) || termAt(entries, index) !== own) continue;
      if (this.#isMajority(server, facts, (each) => each.type === types.appended && each.index >= index))
        add(() => this.#commit(server, index));
    }
  }

  #timeout(server: number): void {
    const [next, entries] = [this.#get(server, term) + 1, this.#get(server, log)];
    this.#set(server, term, next);
    this.#set(server, role, candidate);
    this.#set(server, vote, server + 1);
    this.#note(types.request, next, server, 0, lengthOf(entries), termAt(entries, lengthOf(entries)));
  }

  #answer(server: number, request: Fact): void {
    this.#adopt(server, request.term);
    const [voted, entries] = [this.#get(server, vote), this.#get(server, log)];
    const last = termAt(entries, lengthOf(entries));
    const isUpToDate = request.entry > last || (request.entry === last && request.index >= lengthOf(entries));
    if (!isUpToDate || (voted !== 0 && voted !== request.from + 1)) return;
    this.#set(server, vote, request.from + 1);
    this.#note(types.vote, request.term, server, request.from);
  }

  #lead(server: number): void {
    this.#set(server, role, leader);
    this.#note(types.led, this.#get(server, term), server);
  }

  #append(server: number, { term: theirs, from, index, entry, next, commit: committed }: Fact): void {
    this.#adopt(server, theirs);
    this.#set(server, role, follower);
    const entries = this.#get(server, log);
    const match = index + Math.sign(next);
    const fits = index <= lengthOf(entries) && termAt(entries, index) === entry;
    if (fits && next !== 0 && termAt(entries, index + 1) !== next)
      this.#set(server, log, withEntry(entries, index + 1, next));
    if (fits) this.#note(types.appended, theirs, server, from, match);
    this.#commit(server, Math.max(this.#get(server, commit), fits ? Math.min(committed, match) : 0));
  }

  /** The history gets everything that the server has committed, even if nothing is new. Only so do the counts equal those of TLC. */
  #commit(server: number, index: number): void {
    const entries = this.#get(server, log);
    for (let i = 1; i <= index; i++) this.#note(types.committed, this.#get(server, term), 0, 0, i, termAt(entries, i));
    this.#set(server, commit, index);
  }

  #restart(server: number): void {
    this.#set(server, role, follower);
    this.#set(server, commit, 0);
  }

  #adopt(server: number, theirs: number): void {
    if (theirs <= this.#get(server, term)) return;
    this.#set(server, term, theirs);
    this.#set(server, role, follower);
    this.#set(server, vote, 0);
  }

  #isMajority(server: number, facts: readonly Fact[], counts: (fact: Fact) => boolean): boolean {
    let voters = 1 << server;
    for (const fact of facts)
      if (fact.to === server && fact.term === this.#get(server, term) && counts(fact)) voters |= 1 << fact.from;
    return 2 * count(voters) > this.#lab.servers;
  }

  #note(type: Fact['type'], own: number, from: number, to = 0, index = 0, entry = 0, next = 0, committed = 0): void {
    const key =
      type | (own << 3) | (from << 6) | (to << 9) | (index << 12) | (entry << 15) | (next << 18) | (committed << 21);
    this.#facts.add(key, { type, term: own, from, to, index, entry, next, commit: committed });
  }

  #get(server: number, cell: number): number {
    return this.row.get(server * cells + cell);
  }

  #set(server: number, cell: number, value: number): void {
    this.row.set(server * cells + cell, value);
  }
}
