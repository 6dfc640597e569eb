import type { Arrival } from '../exchange-types';
import { addRow, type Draft, touch } from './draft';
import { labelText } from './label-text';
import { canFollow, firstInReach, fix, follow, isFree, occupy, openRows } from './order';
import { addFlight, placeSend } from './place-send';
import { type ArrowRow, type Flight, type FlightEnd, type LateRow, longestBend, needsLabel } from './rows';

type Fate = Arrival['fate'];

export const showsArrival = ({ flights, showsAll }: Draft, { message, isKept }: Arrival): boolean =>
  (isKept || showsAll) && flights.has(message);

/**
 * Ends a message. `hasEffect` says that its step also has marks or sends. If its receiver is already in a lower row, an ignored
 * reply gets a hollow dot and no head, the arrow of an idle sender moves down, and any other one bends.
 */
export function placeArrival(draft: Draft, arrival: Arrival, hasEffect: boolean): void {
  const { fate, isCopy } = arrival;
  const sent = draft.flights.get(arrival.message);
  if (sent === undefined) return;
  const isSenderIdle = sent.from.folded.delete(sent);
  if (!showsArrival(draft, arrival)) {
    if (!isCopy) end(draft, sent, fate, null);
    return;
  }
  if (sent.row === null && !isCopy) unfold(draft, sent, isSenderIdle);
  const flight = isCopy ? { ...sent } : sent;
  const row = isCopy ? null : flight.row;
  if (row === null) bend(draft, flight, fate);
  else if (canEndIn(draft, row, flight, fate)) end(draft, flight, fate, row);
  else if (fate === 'ignored' && !hasEffect && isSpareAnswer(draft, row, flight)) end(draft, flight, fate, null);
  else if (fate !== 'lost' && canMove(draft, row, flight)) {
    move(draft, row, flight);
    placeArrival(draft, arrival, hasEffect);
  } else bend(draft, flight, fate);
}

/** Gives a dot to a heartbeat or retry that turns out to matter, if its lane still has a place for it. */
function unfold(draft: Draft, flight: Flight, isSenderIdle: boolean): void {
  const { send, from } = flight;
  const row = send.messages.map((message) => draft.flights.get(message)?.row).find(Boolean);
  if (row) addFlight(draft, row, flight);
  else if (isSenderIdle) placeSend(draft, { send, from, flights: [flight], isReaction: false });
}

const isOpen = (draft: Draft, { position }: ArrowRow): boolean =>
  position > draft.wall && position >= firstInReach(draft);

/** The fates of the messages that end at the same place of the row. */
const fatesBeside = (row: ArrowRow, { to }: Flight): readonly Fate[] =>
  row.flights.flatMap((other) => (other.to === to && other.end?.row === row ? other.end.fate : []));

/** One place has either a head or a cross. A cross is no event of its lane. */
const canEndIn = (draft: Draft, row: ArrowRow, flight: Flight, fate: Fate): boolean =>
  isOpen(draft, row) &&
  fatesBeside(row, flight).every((other) => (other === 'lost') === (fate === 'lost')) &&
  (fate === 'lost' || isFree(draft, row, flight.to));

/** Such as an ACK after the commit. */
function isSpareAnswer(draft: Draft, row: ArrowRow, flight: Flight): boolean {
  const others = fatesBeside(row, flight);
  if (others.length > 0) return !others.includes('lost');
  return isOpen(draft, row) && flight.send.messages.length === 1;
}

/** The sender has been idle, and nothing flies towards it. So its dot can move down, and no other message has to bend for that. */
function canMove(draft: Draft, row: ArrowRow, flight: Flight): boolean {
  const { from, send, hasMoved } = flight;
  if (hasMoved || row.position <= draft.wall || from.last !== row || from.lastStep !== send.step) return false;
  if (row.flights.length === 1 || row.flights.some((other) => other !== flight && other.from === from)) return false;
  return !openRows(draft).some(
    (other) => other.type === 'arrows' && other.flights.some(({ to, end }) => to === from && end === null),
  );
}

function move(draft: Draft, row: ArrowRow, flight: Flight): void {
  const moved = { ...flight, hasMoved: true };
  flight.until = draft.step;
  row.former.push(...row.flights.splice(row.flights.indexOf(flight), 1));
  draft.flights.set(flight.message, moved);
  placeSend(draft, { send: flight.send, from: flight.from, flights: [moved], isReaction: false });
}

/** Lets a message run down beside its sender, to a row in which it can end. */
function bend(draft: Draft, flight: Flight, fate: Fate): void {
  const { send, from, to } = flight;
  const [origin, label, isLost] = [flight.row ?? flight.below, labelText(send.label, draft.t), fate === 'lost'];
  fix(draft, origin);
  fix(draft, to.last);
  const row =
    openRows(draft).find(
      (other): other is LateRow =>
        other.type === 'late' &&
        other.label.fullText === label.fullText &&
        other.isLost === isLost &&
        canShare(other, flight) &&
        canFollow(draft, other, origin) &&
        isFree(draft, other, to),
    ) ??
    addRow<LateRow>(draft, {
      type: 'late',
      send,
      label,
      flights: [],
      labelLanes: [to, from],
      isLost,
      repeatsLabel: needsLabel(flight, draft.rows.length),
    });
  flight.gutter = freeGutter(draft, flight);
  row.flights.push(flight);
  origin?.bends.push(flight);
  follow(draft, row, origin);
  end(draft, flight, fate, row);
}

/** A late row has the answers to one receiver, or the rest of one broadcast. */
function canShare({ flights, repeatsLabel, position }: LateRow, flight: Flight): boolean {
  const { from, to, row } = flight;
  if (!repeatsLabel && needsLabel(flight, position)) return false;
  return (
    flights.every((other) => other.to === to && other.from !== from) ||
    flights.every((other) => other.from === from && other.to !== to && other.row === row)
  );
}

const gutters = [0, 1, 2, 3];

/** Bends from one dot share a line. Others keep clear of those that they pass. */
function freeGutter({ rows }: Draft, { from, to, row, below }: Flight): number {
  const beside = rows
    .slice(Math.max(0, (row ?? below)?.position ?? 0, rows.length - longestBend.drawnWhole))
    .flatMap((each) => (each.type === 'late' ? each.flights : []))
    .filter((other) => other.from === from && other.to.x > from.x === to.x > from.x);
  const shared = beside.find((other) => row !== null && other.row === row);
  return shared?.gutter ?? gutters.find((gutter) => beside.every((other) => other.gutter !== gutter)) ?? 0;
}

function end(draft: Draft, flight: Flight, fate: Fate, row: FlightEnd['row']): void {
  const { step, arrowSteps } = draft;
  flight.end = { step, fate, row };
  const changed = row ?? flight.row;
  if (changed === null) return;
  draft.changedAt = step;
  const hasHead = row !== null && fate !== 'lost';
  if (hasHead) occupy(draft, row, flight.to);
  else if (row !== null) touch(draft, row);
  if (row !== null && arrowSteps.at(-1) !== step) arrowSteps.push(step);
  if (hasHead || changed.flights.every((each) => each.end !== null)) fix(draft, changed);
}
