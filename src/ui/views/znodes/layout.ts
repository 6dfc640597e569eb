import { cluster, type HierarchyNode, hierarchy } from 'd3-hierarchy';
import type { Translate } from '../../../engine/i18n/translator';
import type { ZnodeTree } from '../../../engine/kernel/znodes';
import { folded, type Twig, type Wishes } from './fold';
import { type Label, labelOf, sizes } from './label';

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Its place is the middle of the left edge of its plate. */
export interface PlacedTwig extends Twig {
  readonly x: number;
  readonly y: number;
  readonly depth: number;
  readonly label: Label;
  readonly parent: PlacedTwig | null;
}

export interface TreeLayout extends Size {
  readonly isIndented: boolean;
  /** Each comes directly before its descendants. */
  readonly twigs: readonly PlacedTwig[];
}

const pitches = { least: 35, most: 56 };
export const notePitch = 24;
const [edge, branch, indent] = [5, 56, 26];

/** The tree grows from left to right. If that is too wide, each znode gets a line of its own, as in a list of files. */
export function layoutOf(tree: ZnodeTree, room: Size, wishes: Wishes, t: Translate): TreeLayout {
  const leavesFit = (root: Twig): boolean => hierarchy(root).leaves().length * pitches.least <= room.height;
  const wide = branching(folded(tree, leavesFit, wishes), room, t);
  if (wide.width <= room.width) return wide;
  return indented(
    folded(tree, (root) => indented(root, room, t).height <= room.height, wishes),
    room,
    t,
  );
}

function branching(top: Twig, room: Size, t: Translate): TreeLayout {
  const root = hierarchy(top);
  const count = root.leaves().length;
  const height = Math.max(count * pitches.least, Math.min(count * pitches.most, room.height));
  const above = Math.max(0, room.height - height) / 2;
  // Each leaf has a line of its own, so labels of any length stay apart.
  const spread = cluster<Twig>()
    .size([height, 1])
    .separation(() => 1);
  const twigs = placed(spread(root), ({ data, x: across = 0 }, parent) => ({
    x: parent === null ? edge : parent.x + parent.label.width + branch,
    y: above + across,
    label: labelOf(data, Number.POSITIVE_INFINITY, t),
  }));
  return { isIndented: false, twigs, width: widthOf(twigs), height: above + height };
}

function indented(top: Twig, room: Size, t: Translate): TreeLayout {
  let height = 0;
  const twigs = placed(hierarchy(top), ({ data, depth }) => {
    const [x, y] = [edge + depth * indent, height + pitches.least / 2];
    const label = labelOf(data, room.width - x - edge, t);
    height += pitches.least + (label.lines - 1) * notePitch;
    return { x, y, label };
  });
  return { isIndented: true, twigs, width: widthOf(twigs), height };
}

function placed(
  root: HierarchyNode<Twig>,
  placeOf: (node: HierarchyNode<Twig>, parent: PlacedTwig | null) => Pick<PlacedTwig, 'x' | 'y' | 'label'>,
): readonly PlacedTwig[] {
  const twigs = new Map<HierarchyNode<Twig> | null, PlacedTwig>();
  root.eachBefore((node) => {
    const parent = twigs.get(node.parent) ?? null;
    twigs.set(node, { ...node.data, ...placeOf(node, parent), depth: node.depth, parent });
  });
  return [...twigs.values()];
}

const widthOf = (twigs: readonly PlacedTwig[]): number =>
  Math.max(...twigs.map(({ x, label }) => x + label.width)) + edge;

/** The line from its parent, as an SVG path. */
export function linkTo({ x, y, parent }: PlacedTwig, isIndented: boolean): string {
  if (parent === null) return '';
  if (isIndented) return `M${parent.x + indent / 2} ${parent.y + sizes.plate / 2}V${y}H${x}`;
  const [start, middle] = [x - branch + (parent.label.notes.length > 0 ? 4 : 0), x - branch / 2];
  return `M${start} ${parent.y}C${middle} ${parent.y} ${middle} ${y} ${x} ${y}`;
}
