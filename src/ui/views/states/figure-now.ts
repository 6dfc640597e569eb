import { type Arrow, type DrawnState, down } from '../../../engine/contract/diagram';
import type { Era } from '../../../engine/contract/story';
import type { ProcessId } from '../../../engine/kernel/ids';
import { arrowFor } from '../../../engine/story/state-changes';
import { newestPaint } from '../../stage/era-colour';
import type { Point, Size } from './geometry';
import type { Moment, Token } from './moment';
import { seatingOf } from './seats';
import type { Figure, Sheet } from './sheets';
import type { Wording } from './wording';

/** A figure with its processes at one moment. */
export interface FigureNow extends Figure {
  readonly states: readonly StateNow[];
  readonly tokens: readonly SeatedToken[];
  readonly lit: readonly Hop[];
  /** The colour of the newest epoch or term of a running process. */
  readonly era: Era;
}

export interface StateNow {
  readonly state: DrawnState;
  readonly nameY: number;
  /** Whether the last move has ended here. */
  readonly isEntered: boolean;
  /** The tokens without a seat, and where their number stands. */
  readonly others: { readonly count: number; readonly at: Point } | null;
}

export interface SeatedToken extends Token {
  readonly label: string;
  readonly shownIn: DrawnState;
  readonly at: Point;
  readonly size: Size;
  readonly isUnsaved: boolean;
  readonly isSelected: boolean;
  readonly hops: readonly Hop[];
}

/** A move along an arrow. */
export interface Hop {
  readonly step: number;
  readonly process: ProcessId;
  readonly arrow: Arrow;
  readonly cause: string;
}

export function figureNow(figure: Figure, moment: Moment, wording: Wording, selected: ProcessId | null): FigureNow {
  const { drawing, diagram } = figure;
  const own = moment.tokens.filter((token) => token.diagram === diagram.name);
  const hops = moment.moves.flatMap((move): Hop[] => {
    const taken = move.diagram === diagram.name ? arrowFor(drawing, move) : null;
    return taken === null ? [] : [{ ...taken, step: move.step, process: move.process }];
  });
  const mover = hops.at(-1)?.process;
  const rank = ({ process }: Token): number => [mover, selected].lastIndexOf(process);
  const states = drawing.states.map((state) => {
    const here = own.filter((token) => drawing.shownAs.get(token.state) === state.id);
    const {
      nameY,
      token: size,
      seats,
    } = seatingOf(figure.rectOf(state), wording.name(state.id), here.map(labelOf), state.isGroup, figure.leastFont);
    // In a crowd, the last seat has the number of the others.
    const last = seats.length < here.length ? seats.at(-1) : undefined;
    const shown = last === undefined ? here : here.toSorted((a, b) => rank(b) - rank(a)).slice(0, seats.length - 1);
    const tokens = shown.slice(0, seats.length).map(
      (token, i): SeatedToken => ({
        ...token,
        label: labelOf(token),
        shownIn: state,
        at: seats[i] ?? [0, 0],
        size,
        isUnsaved: drawing.unsaved.includes(token.state),
        isSelected: token.process === selected,
        hops: hops.filter(({ process }) => process === token.process),
      }),
    );
    const others = last === undefined ? null : { count: here.length - shown.length, at: last };
    return { state, nameY, tokens, others, isEntered: here.some(({ process }) => process === mover) };
  });
  const tokens = states.flatMap((state) => state.tokens).sort((a, b) => a.process - b.process);
  return { ...figure, states, tokens, lit: litOf(hops), era: newestPaint(own.filter(({ state }) => state !== down)) };
}

/** The last step of each process. Arrows without a place of their own could cover each other, so only the last of them shows. */
function litOf(hops: readonly Hop[]): readonly Hop[] {
  const lastSteps = new Map(hops.map(({ process, step }) => [process, step]));
  const latest = hops.filter(({ process, step }) => lastSteps.get(process) === step);
  const rare = latest.findLast(({ arrow }) => arrow.label === null)?.arrow;
  return latest.filter(({ arrow }) => arrow.label !== null || arrow === rare);
}

const longestLabel = 6;
const labelOf = ({ name }: Token): string =>
  name.length > longestLabel ? `${name.slice(0, 3)}…${name.slice(-1)}` : name;

export const sheetWith = (sheets: readonly Sheet[], name: string | null | undefined): Sheet | undefined =>
  sheets.find(({ figures }) => figures.some(({ diagram }) => diagram.name === name));
