import { type MessageScene, sizes } from '../../../engine/messages/scene-types';

/** The row above the lanes, which has the durations. */
export const headHeight = 20;
/** Lanes come no closer, because their text must keep its size. */
export const leastPitch = 20;
const margin = 18;

/** The left edge that shows the playhead, and as much of the past as fits. */
export const followingLeft = (playhead: number, width: number): number =>
  Math.max(0, Math.ceil(playhead + margin - width));

/** Shares a height among the lanes. If they need more, `height` says so. */
export function fitLanes(count: number, room: number): Readonly<Record<'pitch' | 'boxHeight' | 'height', number>> {
  const pitch = Math.max(leastPitch, Math.min(sizes.lanePitch, room / count));
  return { pitch, boxHeight: Math.min(sizes.boxHeight, pitch - 3), height: pitch * count };
}

/** Where the strip of the first lane begins. */
export const topOf = ({ lanes }: MessageScene, pitch: number): number => (lanes[0]?.y ?? 0) - pitch / 2;
