import type { Bounds, Model } from '../contract/model';
import type { Wanted } from '../contract/reach';
import { isShipped } from '../kernel/code';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';
import type { World } from '../kernel/world';
import type { Reaction } from './automata';
import type { Cluster } from './cluster';
import { mostOf } from './counters';
import { type Body, seen } from './local';
import { worldTestOf } from './wanted';

interface Watched {
  /** That of its process, or -1. */
  readonly position: number;
  readonly holds: (world: World<ProtocolTypes>) => boolean;
  /** The position of the first process that it names, or -1. */
  readonly subject: number;
  readonly isLost: (body: Body) => boolean;
  readonly known: Map<Body, boolean>;
}

/**
 * Counts the goals that have come true in their order, in the past of a situation. One move has several steps, and a process can pass
 * through a state while it writes or sends. So it looks after each step.
 */
export class Watcher {
  readonly #cluster: Cluster;
  readonly #goals: readonly Watched[];
  readonly #bodies = new Map<Reaction, readonly Body[]>();

  constructor(cluster: Cluster, model: Model, wanted: readonly Wanted[], start: Trace<ProtocolTypes>, bounds: Bounds) {
    const most = mostOf(model, start.head.world, bounds);
    const isLost = isShipped(start.setup) ? model.reach?.isLost : undefined;
    this.#cluster = cluster;
    this.#goals = wanted.map((each) => ({
      position: each.process === null ? -1 : cluster.automata.position(each.process),
      holds: worldTestOf(model, each, start),
      subject: start.setup.processes.findIndex(({ id }) => id === each.named[0]),
      isLost: (body) => isLost?.(each, seen(body), most) ?? false,
      known: new Map(),
    }));
  }

  /** Looks at the situation in which the search begins. */
  begin(): void {
    this.#look(0, this.#cluster.local(0).value);
  }

  follow(position: number, reaction: Reaction): void {
    const next = this.#goals[this.#cluster.past().reached ?? 0];
    if (next?.position === position || next?.position === -1)
      for (const body of this.#bodiesOf(reaction)) this.#look(position, body);
  }

  /** Whether a goal that is still open can no longer come true. */
  hasLost(): boolean {
    const { reached = 0 } = this.#cluster.past();
    return this.#goals.some(
      ({ subject, isLost }, i) => i >= reached && subject !== -1 && isLost(this.#cluster.local(subject).value),
    );
  }

  #look(position: number, body: Body): void {
    const cluster = this.#cluster;
    const past = cluster.past();
    let { reached = 0 } = past;
    while (this.#holds(this.#goals[reached], position, body)) reached++;
    if (reached !== past.reached)
      cluster.row.set(cluster.pastColumn, cluster.audit.pasts.of({ ...past, reached }).number);
  }

  #holds(goal: Watched | undefined, position: number, body: Body): boolean {
    const cluster = this.#cluster;
    if (goal === undefined) return false;
    if (goal.position === -1) return goal.holds(cluster.world(body));
    const own = goal.position === position ? body : cluster.local(goal.position).value;
    const holds = goal.known.get(own) ?? goal.holds(cluster.world(body));
    goal.known.set(own, holds);
    return holds;
  }

  #bodiesOf(reaction: Reaction): readonly Body[] {
    const known = this.#bodies.get(reaction);
    if (known !== undefined) return known;
    const { automata } = this.#cluster;
    const between = automata
      .beatsOf(reaction)
      .slice(0, -1)
      .map(({ after }) => automata.interner.of(after));
    const bodies = reaction.to === reaction.from ? between : [...between, reaction.to.value];
    this.#bodies.set(reaction, bodies);
    automata.entries += 1 + bodies.length;
    return bodies;
  }
}
