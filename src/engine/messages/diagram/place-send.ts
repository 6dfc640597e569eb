import type { Send } from '../exchange-types';
import { addRow, type Draft } from './draft';
import { labelText } from './label-text';
import { isFree, occupy, openRows } from './order';
import { type ArrowRow, type Flight, isAct, type Track } from './rows';

/** The messages of one send that get a dot together. */
export interface Departure {
  readonly send: Send;
  readonly from: Track;
  readonly flights: readonly Flight[];
  /** It is sent because a message has arrived. */
  readonly isReaction: boolean;
}

/** Puts messages into a row of equal ones, or into a new row. */
export function placeSend(draft: Draft, departure: Departure): void {
  const { send, from, flights } = departure;
  const label = labelText(send.label, draft.t);
  const receivers = flights.map(({ to }) => to);
  const hasMoved = flights.some((flight) => flight.hasMoved);
  const fitting = openRows(draft).filter(
    (row): row is ArrowRow =>
      row.type === 'arrows' &&
      row.label.fullText === label.fullText &&
      row.flights[0]?.hasMoved === hasMoved &&
      belongsTo(row, departure) &&
      isFree(draft, row, from),
  );
  const row =
    fitting.find((each) => receivers.every((to) => isFree(draft, each, to))) ??
    (hasMoved ? undefined : fitting.at(-1)) ??
    addRow<ArrowRow>(draft, {
      type: 'arrows',
      send,
      label,
      flights: [],
      former: [],
      labelLanes: labelLanes(from, receivers),
    });
  for (const flight of flights) addFlight(draft, row, flight);
  occupy(draft, row, from, send.step);
}

export function addFlight({ step }: Draft, row: ArrowRow, flight: Flight): void {
  row.flights.push(flight);
  flight.row = row;
  flight.since = step;
  flight.from.messageCount++;
  flight.to.messageCount++;
}

function belongsTo(row: ArrowRow, { from, flights, isReaction }: Departure): boolean {
  const [theirs, ours] = [row.flights.map(({ to }) => to), flights.map(({ to }) => to)];
  // Some protocols send a broadcast in one step for each receiver.
  if (row.flights.every((flight) => flight.from === from)) return !ours.some((to) => theirs.includes(to));
  if (row === from.last || followsAct(from)) return false;
  if (areSame(theirs, ours)) return true;
  // All tell each other the same. Rival candidates do so too, but after a timer.
  return (
    isReaction && ours.length > 1 && areSame([...theirs, ...row.flights.map((each) => each.from)], [...ours, from])
  );
}

/** Rival requests stay apart. */
function followsAct(track: Track): boolean {
  const { last } = track;
  return last?.type === 'marks' && last.marks.some((mark) => mark.track === track && isAct(mark.kind));
}

const areSame = (a: readonly Track[], b: readonly Track[]): boolean =>
  a.every((track) => b.includes(track)) && b.every((track) => a.includes(track));

export const farthestFrom = (track: Track, others: readonly Track[]): Track =>
  others.reduce((far, other) => (Math.abs(other.x - track.x) > Math.abs(far.x - track.x) ? other : far), track);

/** Beside the sender, or beside a much busier receiver, so that the labels of a leader line up. */
function labelLanes(from: Track, receivers: readonly Track[]): readonly [Track, Track] {
  const far = farthestFrom(from, receivers);
  return receivers.length === 1 && far.messageCount > 1.5 * from.messageCount + 1 ? [far, from] : [from, far];
}
