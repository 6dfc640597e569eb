import type { ChartMove } from '../kernel/chart-moves';
import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Process, World } from '../kernel/world';

/** The state chart of one kind of process. Its names and causes are the texts `chart.NAME` and `cause.NAME` of the protocol. */
export interface Diagram {
  readonly name: string;
  /** The id of its machine. */
  readonly chart: string;
  readonly processes: readonly ProcessId[];
  /** The innermost state of a running process, such as `looking.gathering`. */
  stateOf(state: unknown): string;
  /** Where to draw a process, if its own state can be left over from an earlier transaction. With null, in its own state. */
  shownState?(process: Process<ProtocolTypes>, world: World<ProtocolTypes>): string | null;
  /** The ways to arrange it, the best first. A view takes one that fits. */
  readonly drawings: readonly Drawing[];
}

export interface Drawing {
  /** A group comes before the states in it. */
  readonly states: readonly DrawnState[];
  readonly arrows: readonly Arrow[];
  /** The drawn state for each innermost state of the chart. */
  readonly shownAs: ReadonlyMap<string, string>;
  /** The states of the chart in which a process waits for its disk, before it really is in the drawn state. */
  readonly unsaved: readonly string[];
}

/** The first and the last column or row. */
export type Span = readonly [first: number, last: number];
/** `era` has the colour of the current epoch or term. */
export type Tone = 'faint' | 'plain' | 'waiting' | 'era' | 'good' | 'bad';

export interface DrawnState {
  /** Its path in the chart. */
  readonly id: string;
  readonly group: string | null;
  readonly isGroup: boolean;
  readonly tone: Tone;
  readonly columns: Span;
  readonly rows: Span;
  /** What the chart cites for this state, and for those that are folded into it. */
  readonly sources: readonly string[];
}

/** All transitions from one drawn state to another. */
export interface Arrow {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** What it says while no process takes it. Null if it is drawn only when a process takes it. */
  readonly label: string | null;
  /** The cause of each of its transitions, by `keyOf`. */
  readonly causes: ReadonlyMap<string, string>;
}

/** A change from one innermost state to another. */
export type StateChange = Pick<ChartMove, 'to' | 'event' | 'guard'> & { readonly from: string };

export const keyOf = ({ from, to, event, guard }: StateChange): string => `${from} ${to} ${event} ${guard}`;

/** The state of a process that does not run. No chart has it, and every diagram does. */
export const down = 'down';

export const startIn = (to: string): StateChange => ({ from: down, to, event: 'starts', guard: null });
export const deathIn = (from: string): StateChange => ({ from, to: down, event: 'dies', guard: null });
