import type { ProcessId } from '../../kernel/ids';
import { cutTo, textWidth } from '../../text/text-width';
import { type Shape, sizes } from './shapes';

/** A lane of several processes leaves out what they tell each other. */
export interface LaneMembers {
  readonly name: string;
  readonly processes: readonly ProcessId[];
}

export interface Lane extends LaneMembers {
  readonly x: number;
}

/** The lanes of a diagram, from left to right. */
export interface Columns {
  readonly lanes: readonly Lane[];
  readonly width: number;
}

/** Spreads lanes evenly. The result is wider than `room` if they do not fit. */
export function evenColumns(members: readonly LaneMembers[], room: number): Columns {
  const width = Math.max(Math.floor(room), members.length * sizes.leastLanePitch);
  return { width, lanes: members.map((each, i) => ({ ...each, x: Math.round(((i + 0.5) * width) / members.length) })) };
}

/** The distance between the two closest lanes. */
export const lanePitch = ({ lanes, width }: Columns): number =>
  Math.min(width, ...lanes.slice(1).map(({ x }, i) => x - (lanes[i]?.x ?? 0)));

/** The names, in a strip of `sizes.namesHeight`. */
export function drawNames(columns: Columns): readonly Shape[] {
  const [room, size] = [lanePitch(columns) - 2, sizes.fontSize];
  return columns.lanes.flatMap(({ name, x }): Shape[] => {
    const text = cutTo(name, room - 2, size, true);
    const width = Math.min(room, Math.max(30, Math.ceil(textWidth(text, size, true)) + 10));
    return [
      { type: 'box', x: x - width / 2, y: 3, width, height: sizes.namesHeight - 4, radius: 3, fill: 'ink' },
      { type: 'text', x, y: 17.5, text, size, fill: 'background', anchor: 'middle', isBold: true },
    ];
  });
}
