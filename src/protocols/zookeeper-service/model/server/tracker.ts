import type { ProcessId } from '../../../../engine/kernel/ids';
import { mapDelete, mapGet, mapSet } from '../../../../engine/kernel/persistent-map';
import type { ErrorCode } from '../../../zookeeper/model/data/errors';
import type { ServerContext } from '../../../zookeeper/model/state';
import { obeys } from '../rules';
import { configOf, leads, type ServerTurn, serve, servingOf, startTimer, stopTimer, type Tracked } from './turn';

/**
 * The first multiple of the interval after a time (ExpiryQueue.roundToNextInterval). Sessions in one bucket expire together, so the
 * tracker wakes up once for each tick, however many sessions there are.
 */
export const bucketOf = (time: number, interval: number): number => (Math.floor(time / interval) + 1) * interval;

/** A session id: the server in the top byte, then the time at which it began to serve, then a counter (initializeNextSessionId). */
export function newSession(turn: ServerTurn): string {
  const { since, created } = servingOf(turn.context);
  serve(turn, { created: created + 1 });
  const id = (BigInt(turn.context.self) << 56n) + (BigInt(Math.floor(since)) << 16n) + BigInt(created);
  return `0x${id.toString(16)}`;
}

const creatorOf = (session: string): number => Number(BigInt(session) >> 56n);

export const trackedIn = (context: ServerContext, session: string | null): Tracked | undefined =>
  session === null ? undefined : mapGet(servingOf(context).tracked, session);

export function putTracked(turn: ServerTurn, session: string, tracked: Tracked): void {
  serve(turn, { tracked: mapSet(servingOf(turn.context).tracked, session, tracked) });
}

/** Starts the timeout of a session, or starts it again. */
export function track(turn: ServerTurn, session: string, what: Pick<Tracked, 'timeout' | 'owner' | 'isLocal'>): void {
  const { now } = turn;
  const expiresAt = bucketOf(now + what.timeout, turn.context.config.tickTime);
  if (trackedIn(turn.context, session)?.expiresAt !== expiresAt)
    startTimer(turn, `session.${session}`, expiresAt - now);
  putTracked(turn, session, { ...what, heardAt: now, expiresAt, isClosing: false });
}

export function untrack(turn: ServerTurn, session: string): void {
  if (trackedIn(turn.context, session) === undefined) return;
  serve(turn, { tracked: mapDelete(servingOf(turn.context).tracked, session) });
  stopTimer(turn, `session.${session}`);
}

/** Somebody has heard from a session. A learner tells its leader with the next ping, because only the leader ends global sessions. */
export function touch(turn: ServerTurn, session: string): void {
  const tracked = trackedIn(turn.context, session);
  if (tracked?.isClosing === false) return track(turn, session, tracked);
  const { touched } = servingOf(turn.context);
  if (!leads(turn) && !touched.includes(session)) serve(turn, { touched: [...touched, session] });
}

/** Why the leader refuses a write of a session that has come through a server (LeaderSessionTracker.checkSession). */
export function sessionError(context: ServerContext, session: string | null, server: ProcessId): ErrorCode | null {
  if (session === null) return null;
  const tracked = trackedIn(context, session);
  if (tracked === undefined) {
    // It cannot know the local sessions of other servers.
    const mayBeLocal = configOf(context).features.localSessionsEnabled && creatorOf(session) !== context.self;
    return mayBeLocal ? null : 'SESSIONEXPIRED';
  }
  if (tracked.isClosing) return obeys(context, 'closing-session-refuses') ? 'SESSIONEXPIRED' : null;
  const hasMoved = tracked.owner !== null && tracked.owner !== server;
  return hasMoved && obeys(context, 'only-owner-writes') ? 'SESSIONMOVED' : null;
}
