import { type Instant, milliseconds, type ProcessId, type StepIndex, stepIndex } from '../../kernel/ids';
import type { Exchange, SentMessage } from '../exchange-types';
import { lanePitch } from './lanes';
import {
  type Flight,
  floatingPlace,
  type LayoutOptions,
  type Row,
  type RowContent,
  type Track,
  type Wait,
} from './rows';

export interface DraftOptions extends LayoutOptions {
  /** Nobody watches it grow, so fixed rows may swap. */
  readonly isStill: boolean;
  readonly hasRoomToWrite: boolean;
}

/** What the steps so far have made of a diagram. Placing a step changes it in place. */
export interface Draft extends DraftOptions {
  readonly pitch: number;
  readonly longWait: number;
  readonly tracks: readonly Track[];
  readonly trackOf: ReadonlyMap<ProcessId, Track>;
  /** The fixed rows, from the top. */
  readonly rows: Row[];
  readonly floating: Set<Row>;
  readonly flights: Map<SentMessage, Flight>;
  /** The rows in which each step has drawn something, by step. */
  readonly touches: { readonly step: StepIndex; readonly row: Row }[];
  readonly arrowSteps: StepIndex[];
  /** The step that is being placed, and the last that has changed the picture. */
  step: StepIndex;
  changedAt: number;
  /** The position of the last fault, repair or long wait. Nothing rises above it. */
  wall: number;
  /** The same with requests and headings. Only an arrival rises above it. */
  ceiling: number;
  /** When a step was last shown, and what has been folded since. */
  shownAt: Instant | null;
  wait: Wait;
}

export const noWait: Wait = { duration: 0, heartbeats: 0, retries: 0 };

/** A wait is long if it takes this time, and also this many of the slowest messages. */
const longWait = { time: milliseconds(40), messages: 4 } as const;

export function emptyDraft({ trace: { setup } }: Exchange, options: DraftOptions): Draft {
  const isUp = (process: ProcessId): boolean =>
    setup.start === 'all' && setup.processes.some(({ id, waitsBeside }) => id === process && waitsBeside === undefined);
  const tracks = options.lanes.map(
    (lane, index): Track => ({
      index,
      ...lane,
      lives: [{ step: -1, row: null, life: lane.processes.length > 1 || lane.processes.some(isUp) ? 'up' : 'down' }],
      last: null,
      lastStep: -1,
      folded: new Set(),
      messageCount: 0,
    }),
  );
  return {
    ...options,
    pitch: lanePitch(options),
    longWait: Math.max(longWait.time, longWait.messages * setup.timing.latency[1]),
    tracks,
    trackOf: new Map(tracks.flatMap((track) => track.processes.map((process) => [process, track]))),
    rows: [],
    floating: new Set(),
    flights: new Map(),
    touches: [],
    arrowSteps: [],
    step: stepIndex(0),
    changedAt: -1,
    wall: -1,
    ceiling: -1,
    shownAt: null,
    wait: noWait,
  };
}

/** A new row floats. */
export function addRow<R extends Row>(draft: Draft, content: RowContent<R>): R {
  // A spread would give each row a hidden class of its own in V8, which slows down all that reads rows.
  const row = Object.assign(content, floatingPlace(draft.rows.length + draft.floating.size)) as R;
  draft.floating.add(row);
  return row;
}

export function touch(draft: Draft, row: Row): void {
  draft.touches.push({ step: draft.step, row });
  draft.changedAt = draft.step;
}
