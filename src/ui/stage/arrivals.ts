import { easeCubicInOut, easeCubicOut, easeQuadOut } from 'd3-ease';
import { interpolateNumber } from 'd3-interpolate';
import type { Cell, Place } from '../../engine/contract/story';
import { voteIn } from '../../engine/story/changed-votes';
import type { Point } from './ways';

/** The centre and the size of a mark on the stage. */
export interface Pose extends Point {
  readonly height: number;
}

/** An entry or a vote, where React has drawn it on its card. An entry keeps its key from memory to disk. */
export interface CardMark extends Pose {
  readonly key: string;
}

export const voteKey = 'vote';
export const entryKey = ({ slot, era }: Cell): string => `${slot} ${era}`;

/** A card at one step. */
export interface DrawnCard {
  readonly place: Place;
  readonly marks: readonly CardMark[];
}

/** A short motion of a mark. It lands from another pose, or it swells because its entry is committed. */
export type Arrival = { readonly key: string; readonly progress: number } & (
  | { readonly type: 'landing'; readonly from: Pose }
  | { readonly type: 'commit' }
);

/** In the time of the screen. A run often rests just when an entry arrives, so the playhead could not finish the motion. */
const durationsMs = { landing: 400, commit: 500 } as const;
/** How much larger a mark gets to catch the eye. */
const enlargement = 1.35;

/** The motions of a card after it has changed. `delivery` is where a message has just brought entries to it. */
export function arrivalsAfter(
  running: readonly Arrival[],
  { before, after }: Readonly<Record<'before' | 'after', DrawnCard>>,
  delivery: Pose | null,
): readonly Arrival[] {
  const fresh = after.marks.flatMap((mark): readonly Arrival[] => {
    const { key } = mark;
    const landing = (from: Pose): readonly Arrival[] => [{ key, type: 'landing', from, progress: 0 }];
    const enlarged = { ...mark, height: mark.height * enlargement };
    if (key === voteKey) return [null, voteIn(after.place)].includes(voteIn(before.place)) ? [] : landing(enlarged);
    const [old, cell] = [cellIn(before.place, key), cellIn(after.place, key)];
    if (cell === undefined || cell.slot < before.place.earlier) return [];
    if (old === undefined) return landing(delivery ?? enlarged);
    const inMemory = before.marks.find((each) => each.key === key);
    // A small card has no room to show an entry in its memory.
    const above = inMemory ? poseOf(inMemory, running) : { ...mark, y: mark.y - 1.5 * mark.height };
    return [
      ...(old.where === 'memory' && cell.where === 'disk' ? landing(above) : []),
      ...(cell.committed && !old.committed ? [{ key, type: 'commit', progress: 0 } as const] : []),
    ];
  });
  const isReplaced = ({ key, type }: Arrival): boolean => fresh.some((each) => each.key === key && each.type === type);
  return [...running.filter((arrival) => !isReplaced(arrival)), ...fresh];
}

const cellIn = ({ cells }: Place, key: string): Cell | undefined =>
  cells.find((cell) => cell.where !== 'missing' && entryKey(cell) === key);

/** The motions that are not over after this time. */
export const advanced = (arrivals: readonly Arrival[], elapsedMs: number): readonly Arrival[] =>
  arrivals
    .map((arrival) => ({ ...arrival, progress: arrival.progress + elapsedMs / durationsMs[arrival.type] }))
    .filter(({ progress }) => progress < 1);

/** Where a mark is during these motions. It returns the mark itself if none of them moves it. */
export const poseOf = (mark: CardMark, arrivals: readonly Arrival[]): Pose =>
  arrivals.filter(({ key }) => key === mark.key).reduce<Pose>(posed, mark);

function posed(pose: Pose, arrival: Arrival): Pose {
  if (arrival.type === 'commit') {
    const swelling = easeQuadOut(1 - Math.abs(1 - 2 * arrival.progress));
    return { ...pose, height: pose.height * interpolateNumber(1, enlargement)(swelling) };
  }
  const { from, progress } = arrival;
  // It moves sideways first. On a phone, a message is wider than a card, and its entry would pass behind the next card.
  const [across, down] = [easeCubicOut(progress), easeCubicInOut(progress)];
  return {
    x: interpolateNumber(from.x, pose.x)(across),
    y: interpolateNumber(from.y, pose.y)(down),
    height: interpolateNumber(from.height, pose.height)(across),
  };
}
