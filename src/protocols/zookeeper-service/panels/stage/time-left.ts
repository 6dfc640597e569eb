import type { Session } from '../../explain/overview';

/** In milliseconds. The session expires when both parts have run out. */
export interface TimeLeft {
  /** The rest of the timeout. It runs out first. */
  readonly timeout: number;
  /** ZooKeeper rounds the expiry up to the next tick. The bar leaves this part out, so that it is full after a sign of life. */
  readonly rounding: number;
  /** The timeout of the session. */
  readonly whole: number;
}

export function timeLeft(session: Session, now: number): TimeLeft {
  // A session on hold has a full bar.
  if (session.state !== 'open') return { timeout: Number(session.state === 'frozen'), rounding: 0, whole: 1 };
  const { heardAt, expiresAt, timeout } = session.tracked;
  const until = (end: number): number => Math.max(0, end - Math.max(now, heardAt));
  const rest = until(heardAt + timeout);
  return { timeout: rest, rounding: until(expiresAt) - rest, whole: timeout };
}
