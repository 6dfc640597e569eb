import { type CrashRole, type CrashTable, roleOf } from '../../../engine/contract/crash-point';
import { commonStart } from '../../../engine/runs/crash-points/common-start';
import { findPoint, loadCrashTable, roleOfId } from '../../../engine/runs/crash-points/list';
import type { CrashStart } from '../../../engine/runs/crash-points/start';
import { strike } from '../../../engine/runs/crash-points/strike';
import { finish, type Work } from '../../../engine/runs/work';
import type { PlayedPoint, PlayerState } from '../contract';
import type { Store } from '../playback/transport';
import { playedPoint } from '../story/played-point';
import { keptStart, originOf } from '../story/point-origin';
import { showPoint } from './show-point';

/** Plays a point of the panel, in the run that was open at the click. `isRetry` asks for the next attempt. */
export async function playPoint(store: Store, clicked: PlayerState, id: string, isRetry: boolean): Promise<boolean> {
  const table = await loadCrashTable(clicked.entry);
  const state = store.get();
  // The user can have opened another run during the download.
  if (table === null || state.scenario !== clicked.scenario) return false;
  const start = finish(startOf(state, table, roleOfId(table, id)));
  const point = findPoint(table, start.trace.head.world, id);
  const attempt = (lastPlay(state, start, point?.id ?? id)?.attempt ?? 0) + Number(isRetry);
  const struck = point && finish(strike(start, point, attempt));
  if (struck !== null) return showPoint(store, { start, struck }, true);
  state.tell({ kind: 'error', id: 'refused.pointUnreached', values: {} });
  return false;
}

/** Where all points of a role start. After a point of the other role, it looks from the start of that point. */
export function* startOf(state: PlayerState, table: CrashTable, role: CrashRole = 'leader'): Work<CrashStart> {
  const [kept, played] = [keptStart(state), playedPoint(state)];
  if (kept === null || played === null) return yield* commonStart(originOf(state, table), role);
  if (roleOf(played.point) === role) return kept;
  const start = yield* commonStart(kept, role);
  return { ...start, isReplay: start.isReplay || kept.isReplay };
}

/** The attempt that the panel shows for a point: the one on the stage, or else the newest. */
export const lastPlay = (state: PlayerState, { trace }: CrashStart, id: string): PlayedPoint | null =>
  [...state.playedPoints, playedPoint(state)].findLast((each) => each?.start.trace === trace && each.point.id === id) ??
  null;
