import type { Bounds } from '../contract/model';
import type { ConnectionId, ProcessId } from '../kernel/ids';
import type { Effect, ProtocolTypes } from '../kernel/protocol';
import type { ClientRequest } from '../kernel/world';
import { Interner } from './intern';
import {
  type Arrival,
  type Beat,
  type Body,
  bodyAfter,
  type Cast,
  cutShort,
  type Dial,
  endOfWrite,
  ownSteps,
  refereeOf,
  ringing,
  type Span,
  type Stimulus,
  seen,
  toTheEnd,
  withSlowDisk,
} from './local';

type Any = ProtocolTypes;

/** A value with a number that fits into a cell of a row. */
export interface Numbered<T> {
  readonly number: number;
  readonly value: T;
}

/** All values of one kind. Each gets its number and its tables when it first appears. */
export class Table<T extends object, N extends Numbered<T>> {
  readonly all: N[] = [];
  readonly #known = new Map<T, N>();
  readonly #interner: Interner;
  readonly #make: (value: T, number: number) => N;

  constructor(interner: Interner, make: (value: T, number: number) => N) {
    this.#interner = interner;
    this.#make = make;
  }

  of(fresh: T): N {
    const value = this.#interner.of(fresh);
    const known = this.#known.get(value);
    if (known !== undefined) return known;
    const made = this.#make(value, this.all.length);
    this.all.push(made);
    this.#known.set(value, made);
    return made;
  }
}

export const numbering = <T extends object>(interner: Interner): Table<T, Numbered<T>> =>
  new Table(interner, (value, number) => ({ value, number }));

export type Signal = Numbered<Stimulus>;

/** A state of the automaton of one process. */
export interface Local extends Numbered<Body> {
  readonly isUp: boolean;
  /** It has own steps left. Only a situation from a run can have that. */
  readonly isBusy: boolean;
  /** The end of its slow write, or null. */
  readonly synced: Signal | null;
  /** The counter that has grown too much, if any. */
  readonly beyond: string | null;
  /** The timers that can run out at any moment. */
  readonly suspicions: readonly Signal[];
  /** By the number of a signal. */
  readonly reactions: Map<number, Reaction>;
  cuts: Map<number, readonly Reaction[]> | null;
  choices: Map<number, readonly Signal[]> | null;
  /** By the number of a link: the link without the messages that this process would ignore. */
  sifted: Map<number, number> | null;
  /** The number of what the referee sees of it. */
  readonly sight: number;
}

/** A transition of that automaton. */
export interface Reaction {
  readonly from: Local;
  readonly signal: Signal;
  /** The number of its crash point, or -1 without a crash. */
  readonly cut: number;
  /** A slow write begins with it. */
  readonly isSlow: boolean;
  /** The same step with a slow write. Null if it begins no write, and undefined until that is needed. */
  slowly: Reaction | null | undefined;
  readonly to: Local;
  /** The chart has no transition for the signal. */
  readonly isIgnored: boolean;
  readonly sent: readonly { readonly to: number; readonly signal: Signal }[];
  readonly dials: readonly Dial[];
  readonly clocks: Numbered<Beat['spans']> | null;
  /** What the referee has to judge, and what it sees of the process at that step. */
  readonly deeds: readonly Numbered<Charge>[];
  /** The request that it takes and the answers that it gives, or null. */
  readonly dealings: Numbered<Dealings> | null;
}

export interface Charge {
  readonly deed: unknown;
  readonly sight: number;
}
export interface Dealings {
  readonly self: ProcessId;
  readonly asked: Pick<ClientRequest<Any>, 'id' | 'request'> | null;
  readonly replies: readonly Extract<Effect<Any>, { readonly type: 'reply' }>[];
}

/** The timers of a process that keep time. */
export interface Clock extends Numbered<Readonly<Record<string, Span>>> {
  readonly timers: readonly { readonly signal: Signal; readonly earliest: number }[];
  /** The first of them runs out at the latest after this time. */
  readonly latest: number;
  readonly changed: Map<number, number>;
  readonly aged: Map<number, number>;
}

/** What is in flight in one direction: a set of datagrams, and a queue for each stream. */
export interface Link extends Numbered<readonly Arrival[]> {
  /** What can arrive next. */
  readonly heads: readonly Head[];
  readonly put: Map<number, number>;
}
export interface Head {
  readonly signal: Signal;
  readonly index: number;
  readonly connection: ConnectionId | null;
  readonly isMessage: boolean;
  /** The link without it, or -1 until that is needed. */
  rest: number;
}
export const emptyLink = 0;
/** A link that is cut takes nothing. */
export const cutLink = 1;

const bytesPer = { reaction: 350, local: 500, link: 500, entry: 40 } as const;

/** The machines as automata that grow on demand. XState runs once for each state of a process and each event. */
export class Automata {
  readonly interner: Interner;
  readonly signals: Table<Stimulus, Signal>;
  readonly locals: Table<Body, Local>;
  readonly clocks: Table<Clock['value'], Clock>;
  readonly links: Table<Link['value'], Link>;
  readonly sights: Table<readonly [unknown], Numbered<readonly [unknown]>>;
  reactions = 0;
  /** Whether a process is down in any situation so far. */
  hasDown = false;
  /** The entries of all small maps. */
  entries = 0;
  readonly cast: Cast;
  readonly #changes: Table<Beat['spans'], Numbered<Beat['spans']>>;
  readonly #charges: Table<Charge, Numbered<Charge>>;
  readonly #dealings: Table<Dealings, Numbered<Dealings>>;
  readonly #timers: Bounds['timers'];
  readonly #most: Readonly<Record<string, number>>;

  /** `most` has the highest value of each counter. */
  constructor({ model, setup }: Cast, timers: Bounds['timers'], most: Readonly<Record<string, number>>) {
    const interner = new Interner(model.sets);
    this.interner = interner;
    // Every state contains the configuration. This way it is read only once.
    this.cast = { model, setup: { ...setup, config: interner.of(setup.config) } };
    [this.#timers, this.#most] = [timers, most];
    this.signals = numbering(interner);
    this.sights = numbering(interner);
    this.#changes = numbering(interner);
    this.#charges = numbering(interner);
    this.#dealings = numbering(interner);
    this.locals = new Table(interner, (value, number) => this.#local(value, number));
    this.clocks = new Table(interner, (value, number) => this.#clock(value, number));
    this.links = new Table(interner, (value, number) => this.#link(value, number));
    this.clocks.of({});
    this.links.of([]);
    this.links.all.push(this.#link([], cutLink));
  }

  bytes(): number {
    const tables =
      this.locals.all.length * bytesPer.local + (this.links.all.length + this.clocks.all.length) * bytesPer.link;
    return this.interner.bytes + tables + this.reactions * bytesPer.reaction + this.entries * bytesPer.entry;
  }

  position(id: ProcessId): number {
    return this.cast.setup.processes.findIndex((process) => process.id === id);
  }

  keepsTime(timer: string): boolean {
    const { ownSteps: own = [], suspicions = [] } = this.cast.model;
    return this.#timers === 'inTime' && !own.includes(timer) && !suspicions.includes(timer);
  }

  localOf(body: Body): Local {
    const { essence } = this.cast.model;
    const isPlain = essence === undefined || body.state === null || ownSteps(this.cast, body).length > 0;
    return this.locals.of(isPlain ? body : { ...body, state: essence(body.state) });
  }

  react(from: Local, signal: Signal): Reaction {
    const known = from.reactions.get(signal.number);
    if (known !== undefined) return known;
    const reaction = this.#reaction(from, signal, -1, toTheEnd(this.cast, from.value, signal.value));
    from.reactions.set(signal.number, reaction);
    return reaction;
  }

  /** The reactions to a signal that end in a crash. */
  cuts(from: Local, signal: Signal): readonly Reaction[] {
    from.cuts ??= new Map();
    const known = from.cuts.get(signal.number);
    if (known !== undefined) return known;
    const cuts = cutShort(this.cast, from.value, signal.value).map((beats, i) =>
      this.#reaction(from, signal, i, beats),
    );
    from.cuts.set(signal.number, cuts);
    this.entries++;
    return cuts;
  }

  /** The reaction to a signal in which the disk does not finish. Null if the process begins no write. */
  slowly(from: Local, signal: Signal): Reaction | null {
    const usual = this.react(from, signal);
    if (usual.slowly === undefined) {
      const beats = this.beatsOf({ ...usual, isSlow: true });
      usual.slowly = bodyAfter(beats).slow === undefined ? null : this.#reaction(from, signal, -1, beats);
    }
    return usual.slowly;
  }

  beatsOf({ from, signal, cut, isSlow }: Reaction): readonly Beat[] {
    if (cut === -1) return toTheEnd(this.cast, isSlow ? withSlowDisk(from.value) : from.value, signal.value);
    return cutShort(this.cast, from.value, signal.value)[cut] as readonly Beat[];
  }

  /** A link with one more packet. It has at most one copy of a datagram. */
  put(link: number, signal: Signal): number {
    if (link === cutLink) return link;
    const { put, value } = this.links.all[link] as Link;
    const known = put.get(signal.number);
    if (known !== undefined) return known;
    const arrival = signal.value as Arrival;
    const isCopy = arrival.connection === null && value.includes(arrival);
    return this.#noted(put, signal.number, isCopy ? link : this.linkOf([...value, arrival]));
  }

  linkOf(arrivals: readonly Arrival[]): number {
    const rank = (arrival: Arrival): number => arrival.connection ?? this.signals.of(arrival).number - 2 ** 31;
    return this.links.of(arrivals.toSorted((a, b) => rank(a) - rank(b))).number;
  }

  /** A link without one of its heads. */
  rest(link: Link, head: Head): number {
    if (head.rest === -1) head.rest = this.links.of(link.value.toSpliced(head.index, 1)).number;
    return head.rest;
  }

  /** A link without what its receiver would ignore: packets of a stream that it has closed, and spent messages. */
  sift(receiver: Local, link: number): number {
    if (link <= cutLink) return link;
    receiver.sifted ??= new Map();
    const known = receiver.sifted.get(link);
    if (known !== undefined) return known;
    const { state, sockets } = receiver.value;
    const { value } = this.links.all[link] as Link;
    const left = value.filter((arrival) => {
      if (arrival.connection !== null) return arrival.connection in sockets;
      return (
        state === null ||
        receiver.isBusy ||
        receiver.synced !== null ||
        arrival.kind !== 'message' ||
        this.cast.model.isSpent?.(state, arrival) !== true
      );
    });
    return this.#noted(receiver.sifted, link, left.length === value.length ? link : this.links.of(left).number);
  }

  changed(clock: number, change: Numbered<Beat['spans']>): number {
    const { changed, value } = this.clocks.all[clock] as Clock;
    const known = changed.get(change.number);
    if (known !== undefined) return known;
    const spans = Object.entries({ ...value, ...change.value }).filter(
      (each): each is [string, Span] => each[1] !== null,
    );
    return this.#noted(changed, change.number, this.clocks.of(Object.fromEntries(spans)).number);
  }

  aged(clock: number, time: number): number {
    const { aged, value } = this.clocks.all[clock] as Clock;
    const known = aged.get(time);
    if (known !== undefined) return known;
    const less = (span: Span): Span => [Math.max(0, span[0] - time), Math.max(0, span[1] - time)];
    const spans = Object.entries(value).map(([timer, span]) => [timer, less(span)]);
    return this.#noted(aged, time, this.clocks.of(Object.fromEntries(spans)).number);
  }

  #noted(table: Map<number, number>, key: number, value: number): number {
    table.set(key, value);
    this.entries++;
    return value;
  }

  #local(value: Body, number: number): Local {
    const { state, timers } = value;
    this.hasDown ||= state === null;
    const { counters = {} } = this.cast.model;
    const isBeyond = (name: string): boolean => (counters[name]?.of(state) ?? 0) > (this.#most[name] ?? 0);
    return {
      number,
      value,
      isUp: state !== null,
      isBusy: ownSteps(this.cast, value).length > 0,
      synced: value.slow === undefined ? null : this.signals.of(endOfWrite(value.writes)),
      beyond: state === null ? null : (Object.keys(counters).find(isBeyond) ?? null),
      suspicions: timers.filter((timer) => !this.keepsTime(timer)).map((timer) => this.signals.of(ringing(timer))),
      reactions: new Map(),
      cuts: null,
      choices: null,
      sifted: null,
      sight: this.#sightOf(value),
    };
  }

  #sightOf(body: Body): number {
    return this.sights.of([refereeOf(this.cast.model).see(seen(body), body.memory)]).number;
  }

  #reaction(from: Local, signal: Signal, cut: number, beats: readonly Beat[]): Reaction {
    const after = bodyAfter(beats);
    const beginsWrite =
      from.value.writes.length === 0 && beats.some(({ effects }) => effects.some(({ type }) => type === 'persist'));
    const spans = beats.flatMap((each) => Object.entries(each.spans)).filter(([timer]) => this.keepsTime(timer));
    const sent = beats.flatMap((each) => each.sent);
    const asked = signal.value.kind === 'request' ? { id: signal.value.id, request: signal.value.request } : null;
    const replies = beats.flatMap(({ effects }) => effects.filter((effect) => effect.type === 'reply'));
    this.reactions++;
    return {
      from,
      signal,
      cut,
      isSlow: from.synced === null && after.slow !== undefined,
      slowly: beginsWrite ? undefined : null,
      to: this.localOf(after),
      isIgnored: after.state === from.value.state && beats.every(({ effects }) => effects.length === 0),
      sent: sent.map(({ to, arrival }) => ({ to: this.position(to), signal: this.signals.of(arrival) })),
      dials: after.state === null ? [] : beats.flatMap(({ dials }) => dials),
      clocks: spans.length === 0 ? null : this.#changes.of(Object.fromEntries(spans)),
      deeds: beats.flatMap(({ deed, after }) =>
        deed === null ? [] : this.#charges.of({ deed, sight: this.#sightOf(after) }),
      ),
      dealings: asked === null && replies.length === 0 ? null : this.#dealings.of({ self: after.self, asked, replies }),
    };
  }

  #clock(value: Clock['value'], number: number): Clock {
    const spans = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
    const timers = spans.map(([timer, [earliest]]) => ({ signal: this.signals.of(ringing(timer)), earliest }));
    const latest = Math.min(...spans.map(([, span]) => span[1]));
    return { number, value, timers, latest, changed: new Map(), aged: new Map() };
  }

  #link(value: Link['value'], number: number): Link {
    const heads = value.flatMap((arrival, index) => {
      const isHead = arrival.connection === null || value[index - 1]?.connection !== arrival.connection;
      return isHead
        ? [
            {
              signal: this.signals.of(arrival),
              index,
              connection: arrival.connection,
              isMessage: arrival.kind === 'message',
              rest: -1,
            },
          ]
        : [];
    });
    return { number, value, heads, put: new Map() };
  }
}
