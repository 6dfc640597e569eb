import { type Diagram, down, type StateChange } from '../../../engine/contract/diagram';
import { assert } from '../../../engine/kernel/assert';
import type { ProcessId } from '../../../engine/kernel/ids';
import { oncePer } from '../../../engine/kernel/once-per';
import { arrowFor } from '../../../engine/story/state-changes';
import { textWidth } from '../../../engine/text/text-width';
import { closeUpsOf, hasAll } from './close-ups';
import { sheetWith } from './figure-now';
import { cheapest, type Point, type Size } from './geometry';
import type { Moment } from './moment';
import { type Frame, type Option, type Sheet, sheetOf, sheetsOf, wholeSheetOf } from './sheets';
import { labelSize, type Wording } from './wording';

/** How a box shows the diagrams of a run. */
export interface Charts {
  /** Whether large text leaves room only for the part at work. */
  readonly needsCloseUps: boolean;
  /** Where the sheet begins. The choice of what it shows stands left of that, or above it. */
  readonly origin: Point;
  sheetFor(diagram: Diagram, focus: Focus): Sheet;
}

/** The state that must be in the picture, and the move that has led there. */
export interface Focus {
  readonly state: string;
  readonly move: StateChange | undefined;
}

interface ChartWishes {
  readonly leastText: number;
  /** The user prefers the whole chart to large text. */
  readonly isWhole: boolean;
  /** The choice of what the sheet shows needs no room in the box. */
  readonly isMenuOutside?: boolean;
}

/** In ems. */
const menu = { height: 1.5, leastWidth: 3.6, padding: 1.2 } as const;
/** Only a rare arrow uses the margin of an excerpt, so a part of it can lie outside the box. */
const overhang: Size = { width: 6, height: 3 };

/** Each diagram must have processes. A sheet is laid out once, when it is first asked for. */
export function chartsOf(
  diagrams: readonly Diagram[],
  box: Size,
  wording: Wording,
  { leastText, isWhole, isMenuOutside }: ChartWishes,
): Charts {
  const leastScale = leastText / labelSize;
  if (leastText === 0)
    return { needsCloseUps: false, origin: [0, 0], sheetFor: among(sheetsOf(diagrams, box, wording)) };
  const whole = wholeSheetOf(diagrams, box, wording, leastScale);
  if (whole) return { needsCloseUps: false, origin: [0, 0], sheetFor: () => whole };
  const em = menuSize(leastText);
  const widest = Math.max(menu.leastWidth, ...diagrams.map(({ name }) => textWidth(wording.name(name), 1, true)));
  const inBox: Point = box.width > 4 * box.height ? [(widest + menu.padding) * em, 0] : [0, menu.height * em];
  const [left, top] = isMenuOutside ? [0, 0] : inBox;
  const rest = { width: box.width - left, height: box.height - top };
  if (isWhole) return { needsCloseUps: true, origin: [left, top], sheetFor: among(sheetsOf(diagrams, rest, wording)) };
  const [dx, dy] = [overhang.width * leastScale, overhang.height * leastScale];
  const frame: Frame = {
    box: { width: rest.width + 2 * dx, height: rest.height + 2 * dy },
    isUpright: false,
    head: 0,
    leastScale,
  };
  const optionsOf = oncePer((diagram: Diagram) => closeUpsOf(diagram, frame, wording));
  const placed = oncePer((option: Option) => sheetOf([option], frame, wording));
  return {
    needsCloseUps: true,
    origin: [left - dx, top - dy],
    sheetFor: (diagram, focus) => placed(closestTo(focus, optionsOf(diagram))),
  };
}

export const menuSize = (leastText: number): number => Math.max(16, leastText);

const among =
  (sheets: readonly Sheet[]) =>
  ({ name }: Diagram): Sheet => {
    const sheet = sheetWith(sheets, name);
    assert(sheet !== undefined, 'each diagram is on a sheet');
    return sheet;
  };

const closestTo = ({ state, move }: Focus, options: readonly Option[]): Option =>
  cheapest(options, ({ diagram, drawing }) => {
    const hasState = hasAll(drawing, [diagram.drawings[0]?.shownAs.get(state) ?? state]);
    return (hasState ? 0 : 2) + (move && arrowFor(drawing, move) ? 0 : 1);
  });

/** The selected process if it runs, or else the one that has moved last, the leader, or any that runs. */
export function focusIn({ tokens, moves }: Moment, { name }: Diagram, selected: ProcessId | null): Focus {
  const own = tokens.filter(({ diagram }) => diagram === name);
  const running = own.filter(({ state }) => state !== down);
  const ownMoves = moves.filter(({ diagram }) => diagram === name);
  const mover = own.find(({ process }) => process === ownMoves.at(-1)?.process);
  const token =
    running.find(({ process }) => process === selected) ?? mover ?? running.find(({ leads }) => leads) ?? running[0];
  return { state: token?.state ?? down, move: ownMoves.findLast(({ process }) => process === token?.process) };
}
