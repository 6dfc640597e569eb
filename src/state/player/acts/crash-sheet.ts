import type { CrashOutcome, CrashPoint, CrashRole, CrashTable } from '../../../engine/contract/crash-point';
import { nameIn } from '../../../engine/kernel/world';
import { listPoints } from '../../../engine/runs/crash-points/list';
import { knownOutcome, outcomeOf } from '../../../engine/runs/crash-points/outcome';
import type { CrashStart } from '../../../engine/runs/crash-points/start';
import { type Strike, strike } from '../../../engine/runs/crash-points/strike';
import type { Work } from '../../../engine/runs/work';
import type { PlayerState } from '../contract';
import { pendingPoint, playedPoint } from '../story/played-point';
import { lastPlay, startOf } from './play-point';

/** All that the panel of crash points shows. */
export interface CrashSheet {
  readonly table: CrashTable;
  readonly role: CrashRole;
  /** What the protocol calls the process that is in charge. */
  readonly leaderRole: string;
  /** The name of the process that dies. Null if no point can be reached. */
  readonly victim: string | null;
  readonly isReplay: boolean;
  readonly rows: readonly CrashRow[];
}

export interface CrashRow {
  readonly point: CrashPoint;
  /** Null until it is computed, and if the point cannot be reached. */
  readonly outcome: CrashOutcome | null;
  readonly isReachable: boolean;
  readonly isWatched: boolean;
  readonly isPlayed: boolean;
  readonly isPending: boolean;
}

/** The sheet with the outcomes that are known already. */
export function* draftSheet(state: PlayerState, table: CrashTable, role: CrashRole = 'leader'): Work<CrashSheet> {
  const { start, points, strikes } = yield* strikeAll(state, table, role);
  const killing = strikes.find((struck) => struck !== null && struck.point.fault !== 'cut');
  return {
    table,
    role,
    leaderRole: start.entry.story.buttons?.role(start.trace.head.world) ?? 'leader',
    victim: killing ? nameIn(start.trace, killing.victim) : null,
    isReplay: start.isReplay,
    rows: points.map((point, i) => rowOf(state, point, strikes[i] ?? null)),
  };
}

/** Computes the missing outcomes, and reports the sheet after each. */
export function* fillSheet(
  state: PlayerState,
  table: CrashTable,
  role: CrashRole = 'leader',
  report?: (sheet: CrashSheet) => void,
): Work<CrashSheet> {
  const { start, strikes } = yield* strikeAll(state, table, role);
  for (const struck of strikes) {
    if (struck === null || knownOutcome(struck) !== null) continue;
    yield* outcomeOf(start, struck);
    report?.(yield* draftSheet(state, table, role));
  }
  return yield* draftSheet(state, table, role);
}

interface Strikes {
  readonly start: CrashStart;
  readonly points: readonly CrashPoint[];
  readonly strikes: readonly (Strike | null)[];
}

function* strikeAll(state: PlayerState, table: CrashTable, role: CrashRole): Work<Strikes> {
  const start = yield* startOf(state, table, role);
  const points = listPoints(table, start.trace.head.world, role);
  const strikes: (Strike | null)[] = [];
  for (const point of points) strikes.push(yield* strike(start, point, lastPlay(state, start, point.id)?.attempt));
  return { start, points, strikes };
}

function rowOf(state: PlayerState, point: CrashPoint, struck: Strike | null): CrashRow {
  const played = state.playedPoints.find(({ trace }) => trace === struck?.trace);
  return {
    point,
    outcome: struck && knownOutcome(struck),
    isReachable: struck !== null,
    isWatched: played?.isWatched === true,
    isPlayed: played === playedPoint(state),
    isPending: played === pendingPoint(state),
  };
}
