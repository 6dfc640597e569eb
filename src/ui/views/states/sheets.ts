import type { Diagram, Drawing } from '../../../engine/contract/diagram';
import { clearance } from './detour';
import { cheapest, type Point, type Size, sum } from './geometry';
import { type Measured, measureDrawing } from './measure-drawing';
import { type Placed, placeDrawing } from './place-drawing';
import { labelSize, type Wording } from './wording';

/** The diagrams that a box shows at once. Their coordinates are multiplied by `scale`. */
export interface Sheet {
  readonly scale: number;
  readonly figures: readonly Figure[];
}

export interface Figure extends Placed {
  readonly diagram: Diagram;
  readonly at: Point;
  /** No token has a smaller name. */
  readonly leastFont: number;
}

/** The line for the name of a kind of process, if there are several. */
export const titleHeight = 24;
const margin = clearance + 2;
const between: Size = { width: 36, height: 12 };
const scales = { leastTogether: 0.76, most: 1.3 };
const mostStretch: Size = { width: 1.6, height: 1.5 };
const labelLimits = [Number.POSITIVE_INFINITY, 125, 90, 55];

/** One sheet with all diagrams. If they would be too small to read, a sheet for each. */
export function sheetsOf(all: readonly Diagram[], box: Size, wording: Wording): readonly Sheet[] {
  const diagrams = all.filter(({ processes }) => processes.length > 0);
  const frame = frameFor(diagrams, box, 0);
  const options = diagrams.map((diagram) => optionsFor(diagram, frame, wording));
  const together = bestOf(options, frame);
  const chosen =
    scaleOf(together, frame) >= scales.leastTogether ? [together] : options.map((own) => bestOf([own], frame));
  return chosen.map((each) => sheetOf(each, frame, wording));
}

/** One sheet with all diagrams, if it has at least this scale. */
export function wholeSheetOf(
  diagrams: readonly Diagram[],
  box: Size,
  wording: Wording,
  leastScale: number,
): Sheet | null {
  const usual = frameFor(diagrams, box, leastScale);
  const options = diagrams.map((diagram) => optionsFor(diagram, usual, wording));
  for (const frame of [usual, { ...usual, isUpright: !usual.isUpright }]) {
    const best = bestOf(options, frame);
    if (scaleOf(best, frame) >= leastScale) return sheetOf(best, frame, wording);
  }
  return null;
}

const frameFor = (diagrams: readonly Diagram[], box: Size, leastScale: number): Frame => ({
  box,
  isUpright: box.height > 0.75 * box.width,
  head: diagrams.length > 1 ? titleHeight : 0,
  leastScale,
});

export interface Frame {
  readonly box: Size;
  /** Diagrams then stand under each other. */
  readonly isUpright: boolean;
  readonly head: number;
  /** Zero if any scale will do. */
  readonly leastScale: number;
}

/** A way to draw a diagram. It must gain more scale than its penalty, or we take a plainer one. */
export interface Option extends Measured {
  readonly diagram: Diagram;
  readonly penalty: number;
}

export function optionsFor(diagram: Diagram, { isUpright }: Frame, wording: Wording): readonly Option[] {
  const drawings = [...diagram.drawings, ...(isUpright ? diagram.drawings.map(turned) : [])];
  return drawings.flatMap((drawing, i) =>
    labelLimits.map((limit, k) => ({ ...measureDrawing(drawing, wording, limit), diagram, penalty: 0.015 * (i + k) })),
  );
}

export const turned = (drawing: Drawing): Drawing => ({
  ...drawing,
  states: drawing.states.map((state) => ({ ...state, columns: state.rows, rows: state.columns })),
});

export function bestOf(options: readonly (readonly Option[])[], frame: Frame): readonly Option[] {
  const combinations = options.reduce<readonly (readonly Option[])[]>(
    (starts, own) => starts.flatMap((start) => own.map((option) => [...start, option])),
    [[]],
  );
  return cheapest(combinations, (each) => {
    const scale = scaleOf(each, frame);
    return (
      sum(each.map(({ penalty }) => penalty)) - Math.min(normalScale(frame), scale) + Number(scale < frame.leastScale)
    );
  });
}

const normalScale = ({ leastScale }: Frame): number => Math.max(1, leastScale);

/** The size of diagrams next to each other, with their titles. */
function sizeOf(sizes: readonly Size[], { isUpright, head }: Frame): Size {
  const [widths, heights] = [sizes.map(({ width }) => width), sizes.map(({ height }) => height + head)];
  const gaps = sizes.length - 1;
  return isUpright
    ? { width: Math.max(...widths), height: sum(heights) + gaps * between.height }
    : { width: sum(widths) + gaps * between.width, height: Math.max(...heights) };
}

export function scaleOf(sizes: readonly Size[], frame: Frame): number {
  const { width, height } = sizeOf(sizes, frame);
  return Math.min(
    Math.max(scales.most, 1.1 * frame.leastScale),
    frame.box.width / (width + 2 * margin),
    frame.box.height / (height + 2 * margin),
  );
}

export function sheetOf(options: readonly Option[], frame: Frame, wording: Wording): Sheet {
  const { box, isUpright, head } = frame;
  // Of the room beyond the normal size, half goes to the texts and half to the tokens. Those get the first fifth of spare width.
  const fitting = scaleOf(options, frame);
  const roomy = box.width / (1.2 * sizeOf(options, frame).width);
  const scale = Math.min(fitting, (normalScale(frame) + fitting) / 2, Math.max(normalScale(frame), roomy));
  const room = { width: box.width / scale - 2 * margin, height: box.height / scale - 2 * margin };
  const grown = (option: Option, side: keyof Size): number => {
    const sharing = (side === 'height') === isUpright ? options : [option];
    const growth = (room[side] - sizeOf(sharing, frame)[side]) / sum(sharing.map((each) => each[side]));
    return option[side] * Math.min(mostStretch[side], 1 + growth);
  };
  const placed = options.map((option) => ({
    ...placeDrawing(option, { width: grown(option, 'width'), height: grown(option, 'height') }, wording),
    diagram: option.diagram,
    leastFont: labelSize * Math.min(1, frame.leastScale / scale),
  }));
  const used = sizeOf(placed, frame);
  const [left, top] = [margin + (room.width - used.width) / 2, margin + head + (room.height - used.height) / 2];
  const figures = placed.map((figure, i): Figure => {
    const before = sizeOf(placed.slice(0, i), frame);
    return {
      ...figure,
      at: isUpright ? [left, top + before.height + between.height] : [left + before.width + between.width, top],
    };
  });
  return { scale, figures };
}
