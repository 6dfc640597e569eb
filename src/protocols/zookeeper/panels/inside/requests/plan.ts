import type { Rect } from '../../../../../ui/views/inside/parts';
import type { Wire } from './clients';
import type { Mode, Processor } from './processors';

export type Path = readonly (readonly [x: number, y: number])[];

/** Where the parts of the sheet stand. */
export interface Plan {
  readonly font: number;
  readonly servers: Readonly<Record<Mode, ServerPlan>>;
  readonly client: Readonly<Record<'panel' | 'outgoing' | 'pending', Rect>>;
  readonly acks: { readonly slots: Rect; readonly text: Rect | null; readonly lines: readonly Path[] };
  /** The count of the other servers, beside two servers or a single chain. */
  readonly leftOut: Readonly<Record<'pair' | 'alone', Rect>>;
  /** A second learner stands lower by `offset`, next to a panel with only the name of the leader. */
  readonly second: { readonly offset: number; readonly leader: Rect };
  /** Moves a point of a wire out of the leader's panel. */
  outsideLeader(point: Path[number]): Path[number];
}

export interface ServerPlan {
  readonly panel: Rect;
  readonly title: Rect;
  readonly boxes: Partial<Record<Processor, Rect>>;
  /** The arrow into a processor, if it is not the straight one from its neighbour in the chain. */
  readonly into: Partial<Record<Processor, Path>>;
  readonly wires: Partial<Record<Wire['type'], WirePlan>>;
}

export interface WirePlan {
  readonly path: Path;
  readonly label?: Rect;
  readonly messages?: Rect;
}

export const rect = (x: number, y: number, width: number, height = 20): Rect => ({ x, y, width, height });

/** The points of a text as in a `<polyline>`. */
export const path = (points: string): Path =>
  points.split(' ').map((point) => {
    const [x = 0, y = 0] = point.split(',').map(Number);
    return [x, y];
  });

/** From a box to one that is right of it or below it. */
export function between(from: Rect, to: Rect): Path {
  const [x, y] = [to.x + to.width / 2, to.y + to.height / 2];
  const right = from.x + from.width;
  return path(to.x >= right ? `${right},${y} ${to.x},${y}` : `${x},${from.y + from.height} ${x},${to.y}`);
}
