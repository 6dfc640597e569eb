import type { Bounds, Model } from '../contract/model';
import type { InFlight } from '../kernel/agenda';
import { assert } from '../kernel/assert';
import { type ConnectionId, connectionId, instant, type ProcessId, stepIndex } from '../kernel/ids';
import { inFlight } from '../kernel/intervene';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Remembered } from '../kernel/referee';
import type { Trace } from '../kernel/trace';
import { toArray, vectorOf } from '../kernel/vector';
import { isRunning, type Process, type World } from '../kernel/world';
import { Audit, type Past } from './audit';
import { Automata, type Clock, cutLink, emptyLink, type Link, type Local, type Reaction } from './automata';
import { mostOf } from './counters';
import { type Arrival, type Body, closing, type Dial, type SlowWrite, type Span, type Stimulus } from './local';
import { Row } from './row';

type Any = ProtocolTypes;

/** A dial that has no answer yet. If it was made before the search began, it has a name already. */
type OpenDial = Dial & { readonly from: number; readonly connection?: ConnectionId };

export interface Use {
  readonly from: number;
  readonly to: number;
  readonly column: number;
}

/** The names of new connections begin here, above those that a run has given out. */
const firstName = 1_000_000;
/** Dials that cause dials must end. */
const dialsPerLink = 20;

/**
 * A cluster in a row: a cell for the state of each process, one for its timers, one for the past of the run, one for the faults
 * that are left, and one for each link that is in use.
 */
export class Cluster {
  readonly row: Row;
  readonly size: number;
  readonly automata: Automata;
  readonly audit: Audit;
  readonly pastColumn: number;
  readonly budgetColumn: number;
  /** The counters that have kept the search from a situation. */
  readonly exceeded = new Set<string>();
  /** It hears of every reaction while a path is told. */
  listener: ((reaction: Reaction) => void) | null = null;
  /** It sees the first situation and every reaction, if the user has typed goals. */
  watcher: { begin(): void; follow(position: number, reaction: Reaction): void } | null = null;
  /** The links that have a column, ordered by receiver and sender. */
  uses: readonly Use[] = [];
  /** By `from * size + to`. */
  readonly #columns: Int32Array;
  #width: number;
  readonly #start: Trace<Any>;
  readonly #sifts: boolean;
  readonly #dials: OpenDial[] = [];

  constructor(model: Model, start: Trace<Any>, bounds: Bounds, keepsAnswers: boolean) {
    const { world } = start.head;
    const size = world.processes.length;
    [this.size, this.#start] = [size, start];
    [this.pastColumn, this.budgetColumn, this.#width] = [2 * size, 2 * size + 1, 2 * size + 2];
    this.row = new Row(this.#width + size * size + 1);
    this.#columns = new Int32Array(size * size).fill(this.row.cells.length - 1);
    this.#sifts = model.isSpent !== undefined || Object.values(model.protocol.channels).includes('stream');
    this.automata = new Automata({ model, setup: start.setup }, bounds.timers, mostOf(model, world, bounds));
    this.audit = new Audit(this.automata, (position) => this.local(position).sight, keepsAnswers);
  }

  local(position: number): Local {
    return this.automata.locals.all[this.row.cells[position] as number] as Local;
  }

  clock(position: number): Clock {
    return this.automata.clocks.all[this.row.cells[this.size + position] as number] as Clock;
  }

  past(): Past {
    return this.audit.pasts.all[this.row.get(this.pastColumn)]?.value as Past;
  }

  /** A link that was never used has the last column, which stays empty. */
  columnOf(from: number, to: number): number {
    return this.#columns[from * this.size + to] as number;
  }

  link(from: number, to: number): number {
    return this.row.get(this.columnOf(from, to));
  }

  setLink(from: number, to: number, link: number): void {
    const place = from * this.size + to;
    if (this.#columns[place] === this.row.cells.length - 1) {
      if (link === emptyLink) return;
      this.uses = [...this.uses, { from, to, column: this.#width }].sort((a, b) => a.to - b.to || a.from - b.from);
      this.#columns[place] = this.#width++;
    }
    this.row.set(this.#columns[place] as number, link);
  }

  /** The situation as a world of the kernel, for a goal. It has no time and no messages. `instead` replaces its process. */
  world(instead?: Body): World<Any> {
    const { world } = this.#start.head;
    const processes = world.processes.map((process, position) =>
      processWith(instead?.self === process.id ? instead : this.local(position).value, process),
    );
    const links = world.links.map((row, from) =>
      row.map((link, to) => (this.link(from, to) === cutLink ? { ...link, cut: true } : link)),
    );
    return { ...world, processes, links, requests: vectorOf(this.past().requests) };
  }

  hasSlowWrite(fits?: (write: SlowWrite) => boolean): boolean {
    for (let position = 0; position < this.size; position++) {
      const { slow } = this.local(position).value;
      if (slow !== undefined && (fits?.(slow) ?? true)) return true;
    }
    return false;
  }

  isQuiet(): boolean {
    for (let column = this.budgetColumn + 1; column < this.#width; column++)
      if (this.row.get(column) > cutLink) return false;
    return !this.hasSlowWrite();
  }

  /** Carries out a reaction, and makes the connections that it asks for. Returns false if a counter grows too much. */
  apply(position: number, reaction: Reaction): boolean {
    const isWithin = this.#applyOne(position, reaction);
    return this.#dials.length === 0 ? isWithin : this.#connectAll();
  }

  hand(position: number, stimulus: Stimulus): boolean {
    return this.#applyOne(position, this.automata.react(this.local(position), this.automata.signals.of(stimulus)));
  }

  /** Breaks a stream. Both ends lose what is in flight, and then notice it. */
  breakStream(from: number, to: number, connection: ConnectionId): void {
    const channel = this.local(to).value.sockets[connection]?.channel ?? '';
    for (const [sender, receiver] of [
      [from, to],
      [to, from],
    ] as const) {
      if (this.link(sender, receiver) === cutLink) continue;
      const others = this.#arrivals(sender, receiver).filter((arrival) => arrival.connection !== connection);
      const link = this.automata.linkOf([...others, closing(this.local(sender).value.self, channel, connection)]);
      this.setLink(sender, receiver, this.automata.sift(this.local(receiver), link));
    }
  }

  /** Fills the row from the end of the run at which the search begins. */
  begin(): void {
    const { automata, row, size } = this;
    const { world, ghost } = this.#start.head;
    const { memories, broken } = ghost as Remembered;
    for (let column = 0; column < row.width; column++) row.set(column, 0);
    for (const [position, process] of world.processes.entries()) {
      row.set(position, automata.localOf(bodyOf(process, memories[position])).number);
      const spans = spansOf(process, world).filter(([timer]) => automata.keepsTime(timer));
      row.set(size + position, automata.clocks.of(Object.fromEntries(spans)).number);
      for (const [to, link] of (world.links[position] ?? []).entries())
        if (link.cut) this.setLink(position, to, cutLink);
    }
    row.set(this.pastColumn, this.audit.pasts.of({ broken, requests: requestsOf(world) }).number);
    this.watcher?.begin();
    const packets = inFlight(world).filter(({ isDoomed }) => !isDoomed);
    for (const packet of packets) this.#adopt(packet);
    // An answer to a dial opens the socket for which the packets behind it wait. So nothing is sifted before this.
    for (const { from: peer, to, parcel } of packets) {
      if (parcel.type !== 'accept' && parcel.type !== 'refuse') continue;
      const [position, { connection, channel }] = [automata.position(to), parcel];
      if (!this.local(position).isUp) continue;
      const answer =
        parcel.type === 'accept' ? { type: 'connected', connection, dialled: true } : { type: 'dialFailed' };
      const signal = automata.signals.of({ kind: 'connection', peer, channel, ...answer } as Stimulus);
      this.#applyOne(position, automata.react(this.local(position), signal), false);
    }
    this.#connectAll();
    for (let to = 0; to < size; to++) this.#siftFor(to);
  }

  #adopt({ from: sender, to: receiver, parcel }: InFlight<Any>): void {
    const { automata } = this;
    const [from, to] = [automata.position(sender), automata.position(receiver)];
    if (parcel.type === 'dial') this.#dials.push({ from, to: receiver, ...parcel, timeout: 0 });
    if (parcel.type !== 'message' && parcel.type !== 'close') return;
    const arrival: Arrival =
      parcel.type === 'close'
        ? closing(sender, parcel.channel, parcel.connection)
        : { kind: 'message', from: sender, connection: parcel.connection, message: parcel.message };
    this.setLink(from, to, automata.put(this.link(from, to), automata.signals.of(arrival)));
  }

  #applyOne(position: number, reaction: Reaction, sifts = this.#sifts): boolean {
    const { automata, row } = this;
    const { to: local, sent, clocks, dials } = reaction;
    if (local.beyond !== null) {
      this.exceeded.add(local.beyond);
      this.#dials.length = 0;
      return false;
    }
    this.listener?.(reaction);
    row.set(this.pastColumn, this.audit.after(row.get(this.pastColumn), reaction, position));
    row.set(position, local.number);
    this.watcher?.follow(position, reaction);
    if (clocks !== null) row.set(this.size + position, automata.changed(row.get(this.size + position), clocks));
    for (let i = 0; i < sent.length; i++) {
      const { to, signal } = sent[i] as Reaction['sent'][number];
      const link = automata.put(this.link(position, to), signal);
      this.setLink(position, to, sifts ? automata.sift(this.local(to), link) : link);
    }
    if (sifts && local !== reaction.from) this.#siftFor(position);
    for (let i = 0; i < dials.length; i++) this.#dials.push({ ...(dials[i] as Dial), from: position });
    return true;
  }

  #siftFor(to: number): void {
    const receiver = this.local(to);
    for (let from = 0; from < this.size; from++) {
      const link = this.link(from, to);
      if (link > cutLink) this.setLink(from, to, this.automata.sift(receiver, link));
    }
  }

  /** A connection is made or refused at once. With each step of a handshake, three ZooKeeper servers have millions of situations. */
  #connectAll(): boolean {
    for (let count = 0; this.#dials.length > 0; count++) {
      assert(count < dialsPerLink * this.size * this.size, 'dials end');
      const { from, to: peer, channel, timeout, connection: known } = this.#dials.shift() as OpenDial;
      const to = this.automata.position(peer);
      if (!this.local(from).isUp) continue;
      let isWithin: boolean;
      if (this.link(from, to) === cutLink || this.link(to, from) === cutLink)
        isWithin = this.hand(from, { kind: 'dialling', to: peer, channel, timeout });
      else if (this.local(to).value.listening.includes(channel))
        isWithin = this.#connect(from, to, channel, known ?? this.#freeName(from, to, channel));
      else isWithin = this.hand(from, { kind: 'connection', type: 'dialFailed', peer, channel });
      if (!isWithin) return false;
    }
    return true;
  }

  #connect(from: number, to: number, channel: string, connection: ConnectionId): boolean {
    const { automata } = this;
    const reaction = (position: number, peer: ProcessId, dialled: boolean): Reaction =>
      automata.react(
        this.local(position),
        automata.signals.of({ kind: 'connection', type: 'connected', peer, channel, connection, dialled }),
      );
    // The first packets of the peer need the socket of the dialler, so they are sifted only then.
    const isWithin =
      this.#applyOne(to, reaction(to, this.local(from).value.self, false), false) &&
      this.#applyOne(from, reaction(from, this.local(to).value.self, true), false);
    for (let position = 0; position < this.size; position++) this.#siftFor(position);
    return isWithin;
  }

  /** Equal situations need equal names. A name is free if neither end and neither link has it. */
  #freeName(from: number, to: number, channel: string): ConnectionId {
    const channels = Object.keys(this.automata.cast.model.protocol.channels);
    const kinds = this.size * this.size * channels.length;
    const arrivals = [...this.#arrivals(from, to), ...this.#arrivals(to, from)];
    const isUsed = (name: number): boolean =>
      [from, to].some((end) => name in this.local(end).value.sockets) ||
      arrivals.some(({ connection }) => connection === name);
    let name = firstName + (from * this.size + to) * channels.length + channels.indexOf(channel);
    while (isUsed(name)) name += kinds;
    return connectionId(name);
  }

  #arrivals(from: number, to: number): readonly Arrival[] {
    return (this.automata.links.all[this.link(from, to)] as Link).value;
  }
}

/** A paused process counts as running, because it can resume at any moment. */
export function bodyOf(process: Process<Any>, memory: unknown): Body {
  const { id: self, disk } = process;
  if (!isRunning(process)) {
    const down = { self, memory, state: null, disk: disk.stable, writes: [], timers: [], sockets: {}, listening: [] };
    return process.incarnation === 0 ? { ...down, isNew: true } : down;
  }
  const open = [...process.sockets].filter(([, socket]) => socket.open);
  return {
    ...{ self, memory, state: process.state, disk: disk.stable },
    writes: [disk.writing, disk.next].flatMap((write) => (write === null ? [] : [write.stable])),
    timers: Object.keys(process.timers).sort(),
    sockets: Object.fromEntries(open.map(([connection, { peer, channel }]) => [connection, { peer, channel }])),
    listening: process.listening.toSorted(),
  };
}

/** No spreads here: a goal asks for a world in every situation. */
function processWith({ state, disk: stable }: Body, { id, kind, random }: Process<Any>): Process<Any> {
  const disk = { stable, writing: null, next: null, slowness: 1, voters: null };
  if (state === null) return { status: 'down', id, kind, disk, random, incarnation: 1, earlier: null, skew: 1 };
  return {
    status: 'up',
    id,
    kind,
    disk,
    random,
    incarnation: 1,
    earlier: null,
    skew: 1,
    state,
    timers: noTimers,
    sockets: noSockets,
    listening: none,
    waiting: none,
    pending: none,
  };
}
const [noTimers, noSockets, none] = [{}, new Map(), []] as const;

/** What is left of each timer, in whole milliseconds. Processes start a microsecond apart, and that must not set them apart. */
function spansOf(process: Process<Any>, { now }: World<Any>): readonly (readonly [string, Span])[] {
  return Object.entries(isRunning(process) ? process.timers : {}).map(([timer, { due }]) => {
    const left = Math.max(0, Math.round((due - now) / 1000) * 1000);
    return [timer, [left, left]];
  });
}

function requestsOf({ requests }: World<Any>): Past['requests'] {
  const all = toArray(requests);
  const step = stepIndex(0);
  return all.map(({ outcome, ...request }) => ({
    ...{ ...request, at: instant(2 * request.id + 1), step },
    outcome: outcome && { ...outcome, step, at: instant(2 * all.filter(({ at }) => at <= outcome.at).length) },
  }));
}
