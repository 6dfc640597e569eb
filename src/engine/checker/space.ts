import type { Asked, Bounds, Goal, Model } from '../contract/model';
import { reachId, type Wanted } from '../contract/reach';
import { failedCall, failedCallId } from '../kernel/code';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';
import { cutLink } from './automata';
import { Cluster } from './cluster';
import { modelWithin } from './forgetting';
import { type Move, Moves } from './moves';
import type { Space } from './search';
import { folder } from './symmetry';
import { modelFor } from './wanted';
import { Watcher } from './watcher';

type Any = ProtocolTypes;

/** All runs that can follow the end of `start`. */
export interface Runs {
  readonly model: Model;
  readonly start: Trace<Any>;
  readonly requests: readonly Asked<Any>[];
  readonly bounds: Bounds;
  /** Null: the search looks for a broken invariant. */
  readonly goal: Pick<Goal<Any>, 'id' | 'isReached' | 'isAtRest'> | null;
  /** The goals that the user has typed. They take the place of `goal`. */
  readonly wanted?: readonly Wanted[];
  /** The search does not go on from such a world. */
  readonly isOver?: (cluster: Cluster) => boolean;
}

export interface Reductions {
  readonly symmetry: boolean;
  readonly partialOrder: boolean;
}

export interface ClusterSpace extends Space {
  readonly cluster: Cluster;
  readonly moves: Moves;
}

/** In a random run, a fault is this much rarer than a delivery. Otherwise all faults would come in its first steps. */
const rarity = 0.02;

export function spaceOf(runs: Runs, reductions: Reductions): ClusterSpace {
  const { model, start, requests, bounds, goal, wanted, isOver } = runs;
  const hasCode = start.setup.code !== undefined;
  const machines = hasCode ? { ...model, protocol: start.protocol } : model;
  const cluster = new Cluster(modelFor(modelWithin(machines, bounds), wanted ?? []), start, bounds, goal !== null);
  const watcher = wanted === undefined ? null : new Watcher(cluster, model, wanted, start, bounds);
  cluster.watcher = watcher;
  const moves = new Moves(cluster, requests, bounds, start.head.world.requests.length);
  moves.begin();
  const known = start.violations.length;
  const hasFailed = (): boolean =>
    failedCall(start) !== null || start.setup.processes.some((_, i) => cluster.local(i).value.hasFailed);
  // The user's function can read ids.
  const alike = reductions.symmetry && !hasCode ? alikeIn(runs) : [];
  // Partial order skips situations on the way, and a goal can be one of them.
  const hasGoal = goal !== null || wanted !== undefined;
  const reduces = reductions.partialOrder && model.mayWrite !== undefined && !hasGoal && bounds.detours === null;
  return {
    ...{ cluster, moves, row: cluster.row },
    list: () => (isOver?.(cluster) ? 0 : moves.list()),
    take: (move) => moves.take(moves.all[move] as Move) && !watcher?.hasLost(),
    found() {
      if (hasCode && hasFailed()) return failedCallId;
      const { broken, reached } = cluster.past();
      if (wanted !== undefined) return reached === wanted.length ? reachId : null;
      if (goal === null) return broken[known] ?? null;
      return (goal.isAtRest !== true || cluster.isQuiet()) && goal.isReached(cluster.world(), broken) ? goal.id : null;
    },
    weight(index) {
      const move = moves.all[index] as Move;
      if (move.signal?.value.kind === 'boot') return 10 * rarity;
      return moves.isFault(move) ? rarity : move.signal?.value.kind === 'timer' && move.time === 0 ? 5 * rarity : 1;
    },
    bytes: () => cluster.automata.bytes(),
    ...(model.symmetry !== undefined && alike.length > 1 ? { fold: folder(cluster, model.symmetry, alike) } : {}),
    ...(reduces ? { enough: () => movesOfOne(model, cluster, moves) } : {}),
  };
}

/** A bit mask names them, and their orders must be few enough to count. */
const mostAlike = 12;

/** The processes that can swap places. The fixed order of a bound on detours goes by names, so then none can. */
function alikeIn({ model, start, requests, bounds, wanted = [] }: Runs) {
  const { setup, interventions } = start;
  if (model.symmetry === undefined || bounds.detours !== null || interventions.length > 0) return [];
  const diskOf = (id: number): string => JSON.stringify(setup.processes.find((each) => each.id === id)?.stable);
  const named = [...requests.map(({ to }) => to), ...wanted.flatMap((each) => each.named)];
  const free = model.symmetry.alike(setup, requests).filter((id) => !named.includes(id));
  return free.filter((id) => diskOf(id) === diskOf(free.at(-1) ?? id)).slice(0, mostAlike);
}

/**
 * Partial order: if nobody can write to a process before it has taken its messages, it goes first. What the others do in the
 * meantime, they can do afterwards with the same result. A fault or a timer could come in between, so there must be none.
 */
function movesOfOne(model: Model, cluster: Cluster, moves: Moves): ((move: number) => boolean) | null {
  const { all, count } = moves;
  if (!moves.isSpent()) return null;
  for (let i = 0; i < count; i++) if (all[i]?.head === null) return null;
  const isLeftAlone = (position: number): boolean => {
    const { self } = cluster.local(position).value;
    for (let other = 0; other < cluster.size; other++) {
      const { state } = cluster.local(other).value;
      if (other === position || state === null) continue;
      if (cluster.link(position, other) > cutLink || model.mayWrite?.(state, self)) return false;
    }
    return true;
  };
  for (let i = 0; i < count; i++) {
    const { position } = all[i] as Move;
    if (position !== all[i - 1]?.position && isLeftAlone(position)) return (move) => all[move]?.position === position;
  }
  return null;
}
