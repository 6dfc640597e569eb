import type { StepIndex } from '../../../engine/kernel/ids';
import { type Layout, xOfStep } from '../../../engine/messages/layout';
import { sceneOf } from '../../../engine/messages/scene';
import { type Scene, sizes } from '../../../engine/messages/scene-types';

/** The playhead, and the right end of the labels that reach beyond it. */
export interface Front {
  readonly playhead: number;
  readonly end: number;
}

/** The row above the lanes, which has the durations. */
export const headHeight = 20;
/** Lanes come no closer, because their text must keep its size. */
export const leastPitch = 20;
const margin = 18;

export function frontOf(layout: Layout, step: StepIndex): Front {
  const playhead = xOfStep(layout, step);
  const { boxes } = sceneOf(layout, { left: playhead, right: playhead + farthestLabel, playhead: step });
  return { playhead, end: Math.max(playhead, ...boxes.map(({ x, width }) => x + width)) };
}

/** The labels of one step stand in a row, which can be long. */
const farthestLabel = 4000;

/** The left edge from which the newest label stands at the right end. */
export const lastLeft = ({ end }: Front, width: number): number => Math.max(0, Math.ceil(end + margin - width));

/** The left edge that shows the playhead, its labels, and as much of the past as fits. */
export const followingLeft = (front: Front, width: number): number =>
  Math.max(0, Math.min(lastLeft(front, width), Math.floor(front.playhead) - margin));

/** Shares a height among the lanes. If they need more, `height` says so. */
export function fitLanes(count: number, room: number): Readonly<Record<'pitch' | 'boxHeight' | 'height', number>> {
  const pitch = Math.max(leastPitch, Math.min(sizes.lanePitch, room / count));
  return { pitch, boxHeight: Math.min(sizes.boxHeight, pitch - 3), height: pitch * count };
}

/** Where the strip of the first lane begins. */
export const topOf = ({ lanes }: Scene, pitch: number): number => (lanes[0]?.y ?? 0) - pitch / 2;
