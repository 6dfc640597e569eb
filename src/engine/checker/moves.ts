import type { Asked, Bounds } from '../contract/model';
import { instant, requestId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { choiceId } from './audit';
import { cutLink, emptyLink, type Head, type Link, type Local, type Reaction, type Signal } from './automata';
import type { Cluster } from './cluster';
import { forgetters } from './forgetting';
import type { Arrival, SlowWrite } from './local';

/** Timers that are this close can run out in any order, and before a message arrives. In microseconds. */
export const slack = 10_000;

/** The faults that are left share a cell, with four bits each. */
const shifts = {
  crashes: 0,
  restarts: 4,
  losses: 8,
  copies: 12,
  cuts: 16,
  slowWrites: 20,
  detours: 24,
  requests: 28,
} as const;
export const mostOfEach = 15;
const faults = (1 << shifts.detours) - 1;
const ofTheNetwork = (1 << shifts.slowWrites) - (1 << shifts.losses);

const isNew = ({ isOvertaken }: SlowWrite): boolean => !isOvertaken;
const hasSpoken = (write: SlowWrite): boolean => write.hasSpoken;

export interface Move {
  type: 'step' | 'lose' | 'cutOff';
  /** The process that takes the step, that loses the message, or that is cut off. */
  position: number;
  signal: Signal | null;
  /** The sender and its packet, or -1 and null. */
  from: number;
  head: Head | null;
  /** A request that comes just before the signal. */
  choice: Signal | null;
  /** The reaction, if a crash ends it or its write is slow. */
  reaction: Reaction | null;
  /** The time that passes first. */
  time: number;
  /** What it takes from the budget. */
  cost: number;
}

/** What can happen next in a cluster, within the bounds. */
export class Moves {
  /** The objects are used again for each list, so only the first `count` are valid. */
  readonly all: Move[] = [];
  count = 0;
  readonly #cluster: Cluster;
  readonly #bounds: Bounds;
  readonly #requests: readonly (Asked<ProtocolTypes> & { readonly signal: Signal })[];
  readonly #signals: Readonly<Record<'boot' | 'crash' | 'goOn', Signal>>;
  /** By position: the crash that loses a value, or null. */
  readonly #forgets: readonly (Signal | null)[];
  #budget = 0;
  /** What the next ordinary move costs. With a bound on detours, only the first is free. */
  #detour = 0;

  constructor(cluster: Cluster, requests: readonly Asked<ProtocolTypes>[], bounds: Bounds, firstId: number) {
    const { signals } = cluster.automata;
    [this.#cluster, this.#bounds] = [cluster, bounds];
    this.#requests = requests.map((asked, i) => ({
      ...asked,
      signal: signals.of({ kind: 'request', id: requestId(firstId + i), request: asked.request, at: instant(0) }),
    }));
    this.#signals = {
      boot: signals.of({ kind: 'boot' }),
      crash: signals.of({ kind: 'crash' }),
      goOn: signals.of({ kind: 'goOn' }),
    };
    this.#forgets = forgetters(cluster.automata.cast, bounds).map((what) =>
      what === null ? null : signals.of({ kind: 'forget', what }),
    );
  }

  begin(): void {
    const cluster = this.#cluster;
    const left = { ...this.#bounds, detours: this.#bounds.detours ?? 0, requests: this.#requests.length };
    const names = Object.keys(shifts) as (keyof typeof shifts)[];
    cluster.begin();
    cluster.row.set(
      cluster.budgetColumn,
      names.reduce((budget, name) => budget | (left[name] << shifts[name]), 0),
    );
    this.#forgetTheDead();
    cluster.row.keep();
  }

  /** Whether no fault and no request is left. */
  isSpent(): boolean {
    const { row, budgetColumn } = this.#cluster;
    return (row.get(budgetColumn) & (faults | (mostOfEach << shifts.requests))) === 0;
  }

  isFault({ cost }: Move): boolean {
    return (cost & faults) !== 0;
  }

  list(): number {
    const cluster = this.#cluster;
    this.count = 0;
    this.#detour = 0;
    this.#budget = cluster.row.get(cluster.budgetColumn);
    if (this.#bounds.faultsOnlyInWrites && !cluster.hasSlowWrite(hasSpoken)) this.#budget &= ~ofTheNetwork;
    for (let position = 0; position < cluster.size; position++)
      if (cluster.local(position).isBusy) {
        this.#step(position, this.#signals.goOn, 0);
        return this.count;
      }
    if (this.#bounds.faultsOnlyInWrites && this.#restartAtOnce()) return this.count;
    let isQuiet = true;
    for (const { from, to, column } of cluster.uses) {
      const link = cluster.row.get(column);
      if (link <= cutLink) continue;
      isQuiet = false;
      for (const head of (cluster.automata.links.all[link] as Link).heads) this.#arrivals(from, to, head);
    }
    const isWriting = this.#bounds.slowWrites > 0 && cluster.hasSlowWrite();
    this.#timers(isQuiet && !isWriting);
    if (isWriting) this.#slowWrites();
    if (this.#has(shifts.requests)) this.#request();
    if ((this.#budget & faults) !== 0 || cluster.automata.hasDown) this.#faults();
    return this.count;
  }

  take({ type, position, signal, from, head, choice, reaction, time, cost }: Move): boolean {
    const cluster = this.#cluster;
    const { automata, row, size } = cluster;
    if (cost !== 0) row.set(cluster.budgetColumn, row.get(cluster.budgetColumn) - cost);
    if (time > 0) for (let i = size; i < 2 * size; i++) row.set(i, automata.aged(row.get(i), time));
    const connection = head === null ? null : head.connection;
    if (type === 'lose' && connection !== null) cluster.breakStream(from, position, connection);
    else if (head !== null && (cost & (mostOfEach << shifts.copies)) === 0 && !automata.cast.model.keepsMessages)
      cluster.setLink(from, position, automata.rest(automata.links.all[cluster.link(from, position)] as Link, head));
    if (type === 'cutOff') this.#cutOff(position);
    if (choice !== null && !cluster.apply(position, automata.react(cluster.local(position), choice))) return false;
    if (signal !== null && !cluster.apply(position, reaction ?? automata.react(cluster.local(position), signal)))
      return false;
    this.#forgetTheDead();
    return true;
  }

  isCopy({ cost }: Move): boolean {
    return (cost & (mostOfEach << shifts.copies)) !== 0;
  }

  /** Whether a move of the last list makes a timer run out before its time. */
  isEarly({ position, signal, time }: Move): boolean {
    if (signal?.value.kind !== 'timer') return false;
    const timer = this.#cluster.clock(position).timers.find((each) => each.signal === signal);
    return timer === undefined || timer.earliest > time + slack;
  }

  #has(shift: number): boolean {
    return ((this.#budget >>> shift) & mostOfEach) > 0;
  }

  #arrivals(from: number, to: number, head: Head): void {
    const local = this.#cluster.local(to);
    const { automata } = this.#cluster;
    const { keepsMessages, choices } = automata.cast.model;
    if (keepsMessages && automata.react(local, head.signal).isIgnored) return;
    const cost = this.#ordinary();
    // A datagram for a stopped process is lost, unless the process is back in time.
    if (!local.isUp) return void (cost === null || this.#add('lose', to, null, cost, from, head));
    if (cost !== null) {
      this.#step(to, head.signal, cost, from, head);
      if (head.isMessage && choices !== undefined)
        for (const choice of this.#choices(local, head.signal)) this.#step(to, head.signal, cost, from, head, choice);
      if (head.connection === null && this.#has(shifts.copies))
        this.#step(to, head.signal, cost + (1 << shifts.copies), from, head);
    }
    if (head.isMessage && this.#has(shifts.losses)) this.#add('lose', to, null, 1 << shifts.losses, from, head);
  }

  /** The cost of a delivery or a timer. Null if the run must not make another detour. */
  #ordinary(): number | null {
    if (this.#bounds.detours === null) return 0;
    const cost = this.#detour;
    this.#detour = 1 << shifts.detours;
    return cost === 0 || this.#has(shifts.detours) ? cost : null;
  }

  /** No time passes while a message is in flight or a disk writes. Then all clocks go on to the next timer. */
  #timers(isQuiet: boolean): void {
    const cluster = this.#cluster;
    let latest = isQuiet ? Number.POSITIVE_INFINITY : 0;
    for (let position = 0; isQuiet && position < cluster.size; position++)
      latest = Math.min(latest, cluster.clock(position).latest);
    for (let position = 0; position < cluster.size; position++) {
      for (const { signal, earliest } of cluster.clock(position).timers) {
        const cost = earliest <= latest + slack ? this.#ordinary() : null;
        if (cost !== null) this.#step(position, signal, cost, -1, null, null, Math.min(earliest, latest));
      }
      for (const signal of cluster.local(position).suspicions) this.#step(position, signal, 0);
    }
  }

  /**
   * A slow write can end at any moment. But if its process has done nothing else, the same run exists with a usual write and
   * late messages. Heartbeats come early only until then, or the answers that wait for the disk would pile up without end.
   */
  #slowWrites(): void {
    const cluster = this.#cluster;
    for (let position = 0; position < cluster.size; position++) {
      const local = cluster.local(position);
      if (local.synced === null) continue;
      const mayEnd = local.value.slow?.isOvertaken && this.#bounds.faultsOnlyInWrites !== true;
      if (mayEnd || cluster.automata.react(local, local.synced).to.synced !== null)
        this.#step(position, local.synced, 0);
    }
    if (!cluster.hasSlowWrite(isNew)) return;
    const { heartbeats = [] } = cluster.automata.cast.model;
    for (let position = 0; position < cluster.size; position++)
      for (const { signal, earliest } of cluster.clock(position).timers)
        if (earliest > slack && signal.value.kind === 'timer' && heartbeats.includes(signal.value.timer))
          this.#step(position, signal, 0);
  }

  /** Requests come in their order, each at any moment. */
  #request(): void {
    const cluster = this.#cluster;
    const asked = this.#requests[this.#requests.length - ((this.#budget >>> shifts.requests) & mostOfEach)];
    if (asked?.isDuringWrite && !cluster.hasSlowWrite(isNew)) return;
    for (let position = 0; asked !== undefined && position < cluster.size; position++) {
      const { self, state } = cluster.local(position).value;
      if (
        state !== null &&
        (asked.to === null ? cluster.automata.cast.model.takes(state, asked.request) : asked.to === self)
      )
        this.#step(position, asked.signal, 1 << shifts.requests);
    }
  }

  #faults(): void {
    const cluster = this.#cluster;
    for (let position = 0; position < cluster.size; position++) {
      const local = cluster.local(position);
      const { isUp, value } = local;
      if (isUp && this.#mayCrash(local))
        this.#add('step', position, this.#signals.crash, 1 << shifts.crashes, -1, null);
      this.#forget(position, local);
      if (!isUp && value.isNew) this.#step(position, this.#signals.boot, 0);
      else if (!isUp && this.#has(shifts.restarts)) this.#step(position, this.#signals.boot, 1 << shifts.restarts);
      if (isUp && this.#has(shifts.cuts) && cluster.link(position, (position + 1) % cluster.size) !== cutLink)
        this.#add('cutOff', position, null, 1 << shifts.cuts, -1, null);
    }
  }

  /** A process that is down has paid for its crash. So a crash in the middle of a step can lose the value too. */
  #forget(position: number, local: Local): void {
    const cluster = this.#cluster;
    const signal = this.#forgets[position];
    if (!signal || (local.isUp ? !this.#mayCrash(local) : local.value.isNew)) return;
    for (let other = 0; other < cluster.size; other++) if (cluster.local(other).value.hasForgotten) return;
    if (cluster.automata.react(local, signal).to.value.disk !== local.value.disk)
      this.#add('step', position, signal, local.isUp ? 1 << shifts.crashes : 0, -1, null);
  }

  /** Adds the restart of a stopped process. Returns false if there is none. */
  #restartAtOnce(): boolean {
    for (let position = 0; position < this.#cluster.size && this.#has(shifts.restarts); position++) {
      const { isUp, value } = this.#cluster.local(position);
      if (!isUp && !value.isNew) this.#step(position, this.#signals.boot, 1 << shifts.restarts);
    }
    return this.count > 0;
  }

  #mayCrash({ value: { slow } }: Local): boolean {
    return this.#has(shifts.crashes) && (this.#bounds.faultsOnlyInWrites !== true || slow?.hasSpoken === true);
  }

  /** Adds a step, the same step with a crash at each point before it has ended, and the same with a slow write. */
  #step(
    position: number,
    signal: Signal,
    cost: number,
    from = -1,
    head: Move['head'] = null,
    choice: Signal | null = null,
    time = 0,
  ): void {
    const whole = this.#add('step', position, signal, cost, from, head);
    whole.choice = choice;
    whole.time = time;
    if (!this.#has(shifts.crashes) && !this.#has(shifts.slowWrites)) return;
    const { automata } = this.#cluster;
    const before = this.#cluster.local(position);
    const local = choice === null ? before : automata.react(before, choice).to;
    if (this.#mayCrash(local))
      for (const cut of automata.cuts(local, signal)) {
        // A crash would hide that the step has left the bounds.
        if (automata.react(local, signal).to.beyond !== null) return;
        this.#vary(whole, cut, shifts.crashes);
      }
    const slowly = this.#has(shifts.slowWrites) ? automata.slowly(local, signal) : null;
    if (slowly !== null) this.#vary(whole, slowly, shifts.slowWrites);
  }

  /** Adds a step again, with a fault in its reaction. */
  #vary({ position, signal, cost, from, head, choice, time }: Move, reaction: Reaction, fault: number): void {
    const move = this.#add('step', position, signal, cost + (1 << fault), from, head);
    move.choice = choice;
    move.time = time;
    move.reaction = reaction;
  }

  #add(
    type: Move['type'],
    position: number,
    signal: Signal | null,
    cost: number,
    from: number,
    head: Move['head'],
  ): Move {
    const move = this.all[this.count] ?? ({} as Move);
    this.all[this.count++] = move;
    move.type = type;
    move.position = position;
    move.signal = signal;
    move.from = from;
    move.head = head;
    move.choice = null;
    move.reaction = null;
    move.time = 0;
    move.cost = cost;
    return move;
  }

  #choices(local: Local, signal: Signal): readonly Signal[] {
    local.choices ??= new Map();
    const known = local.choices.get(signal.number);
    if (known !== undefined) return known;
    const { cast, signals } = this.#cluster.automata;
    const { message } = signal.value as Extract<Arrival, { readonly kind: 'message' }>;
    const requests = cast.model.choices?.(local.value.state, message) ?? [];
    const choices = requests.map((request) => signals.of({ kind: 'request', id: choiceId, request, at: instant(0) }));
    local.choices.set(signal.number, choices);
    return choices;
  }

  #cutOff(position: number): void {
    for (let other = 0; other < this.#cluster.size; other++) {
      if (other === position) continue;
      this.#cluster.setLink(position, other, cutLink);
      this.#cluster.setLink(other, position, cutLink);
    }
  }

  /** Drops the messages for processes that cannot come back. */
  #forgetTheDead(): void {
    const cluster = this.#cluster;
    if (!cluster.automata.hasDown) return;
    if (((cluster.row.get(cluster.budgetColumn) >>> shifts.restarts) & mostOfEach) > 0) return;
    for (let to = 0; to < cluster.size; to++) {
      const { isUp, value } = cluster.local(to);
      if (isUp || value.isNew) continue;
      for (let from = 0; from < cluster.size; from++)
        if (cluster.link(from, to) > cutLink) cluster.setLink(from, to, emptyLink);
    }
  }
}
