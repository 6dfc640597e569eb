import type { Ring } from '../contract/ring';
import type { Story } from '../contract/story';
import { type Instant, milliseconds } from '../kernel/ids';
import { runningTimer } from '../kernel/intervene';
import type { ProtocolTypes } from '../kernel/protocol';
import { processOf, type World } from '../kernel/world';

export interface ScaledRing extends Ring {
  readonly due: Instant;
  /** The microseconds of a full ring. */
  readonly whole: number;
}

/** The ring of each process. Those of one name share a scale, so the shortest fires first. */
export function ringsIn<P extends ProtocolTypes>(world: World<P>, story: Story<P>): readonly (ScaledRing | null)[] {
  const rings = world.processes.map((process): ScaledRing | null => {
    const ring = story.ring?.(process, world);
    const timer = ring && runningTimer(processOf(world, ring.owner), ring.timer);
    if (!ring || !timer) return null;
    const whole =
      ring.longestMs === null ? timer.due - timer.startedAt - (timer.heldFor ?? 0) : milliseconds(ring.longestMs);
    return { ...ring, due: timer.due, whole };
  });
  const scaleOf = ({ name }: Ring): number =>
    Math.max(1, ...rings.map((other) => (other?.name.id === name.id ? other.whole : 0)));
  return rings.map((ring) => ring && { ...ring, whole: scaleOf(ring) });
}

/** How full a ring is. A user can move a timer beyond the scale, and that of a paused process can be overdue. */
export const shareOf = ({ whole }: ScaledRing, timeLeft: number): number => Math.min(1, Math.max(0, timeLeft / whole));
