import { milliseconds } from '../kernel/ids';
import { durationText } from '../text/duration-text';
import { boxText, measured } from './box-text';
import type { ExchangeStep, Mark, Send } from './exchange-types';
import { foldSend } from './folds';
import { hasArrow, placeArrival } from './place-arrival';
import { addBox, addFlight, addLabel, gaps, interrupt, rightOf, type Sheet, type Track } from './sheet';

/** A wait is long if it takes this time, and also this many of the slowest messages. */
const longWait = { time: milliseconds(40), messages: 4 } as const;

const showsMark = ({ tracks, options }: Sheet, { process, isRepeated }: Mark): boolean =>
  tracks.has(process) && (options.showsAll || !isRepeated);
const isInSight = ({ tracks }: Sheet, { from, messages }: Send): boolean =>
  tracks.has(from) && messages.some(({ to }) => tracks.has(to));
const hasLabel = (sheet: Sheet, send: Send): boolean =>
  (sheet.options.showsAll || send.folded === null) && isInSight(sheet, send);

/** Whether a step adds more to a diagram than a number in a fold. */
export const showsStep = (sheet: Sheet, { arrivals, marks, sends }: ExchangeStep): boolean =>
  arrivals.some((arrival) => hasArrow(sheet, arrival)) ||
  marks.some((mark) => showsMark(sheet, mark)) ||
  sends.some((send) => hasLabel(sheet, send));

/** Adds a step to a sheet, a little to the right of the one before: what arrives, then its marks, then what it sends. */
export function placeStep(sheet: Sheet, step: ExchangeStep): void {
  // Rows place a step in parts.
  const isNew = sheet.at !== step.at;
  if (isNew && showsStep(sheet, step)) {
    placeBreak(sheet, step);
    sheet.x += gaps.step;
    sheet.head = Math.max(sheet.head + 1, sheet.x);
    sheet.at = step.at;
  }
  for (const arrival of step.arrivals) if (arrival.fate !== 'lost') placeArrival(sheet, arrival, step.index);
  if (step.marks.length > 0) placeMarks(sheet, step, isNew);
  // A fault comes before the losses that it causes.
  for (const arrival of step.arrivals) if (arrival.fate === 'lost') placeArrival(sheet, arrival, step.index);
  for (const send of step.sends) {
    const track = sheet.tracks.get(send.from);
    if (track === undefined || !isInSight(sheet, send)) continue;
    if (hasLabel(sheet, send)) placeSend(sheet, track, send);
    else foldSend(sheet, track, send);
  }
}

function placeBreak(sheet: Sheet, { at, index }: ExchangeStep): void {
  const waited = at - (sheet.at ?? at);
  if (waited < Math.max(longWait.time, longWait.messages * sheet.setup.timing.latency[1])) return;
  const { text, width } = measured(durationText(waited));
  sheet.breaks.push({ step: index, x: sheet.head, width, text });
  sheet.x = sheet.head + width;
  for (const track of sheet.tracks.values()) interrupt(track, index);
}

function placeMarks(sheet: Sheet, { marks, index: step }: ExchangeStep, isNew: boolean): void {
  const shown = marks.filter((mark) => showsMark(sheet, mark));
  if (isNew) for (const { process } of shown) sheet.x = Math.max(sheet.x, sheet.tracks.get(process)?.free ?? 0);
  if (shown.some(({ kind }) => kind === 'fault' || kind === 'repair'))
    for (const track of sheet.tracks.values()) interrupt(track, track.lastStep);
  for (const { process, kind, says, life } of shown) {
    const track = sheet.tracks.get(process);
    if (track === undefined) continue;
    const { x } = addBox(sheet, track, { kind, step, words: boxText(says, sheet.options.t) });
    if (life) track.lives.push({ step, x, life });
  }
}

/** Some protocols send a broadcast in one step for each receiver. It still has one label. */
function placeSend(sheet: Sheet, track: Track, send: Send): void {
  const { wording, messages, step } = send;
  let { broadcast } = track;
  if (broadcast?.wording !== wording || messages.some(({ to }) => broadcast?.receivers.has(to))) {
    // A label that directly follows its mark must not push the other lanes to the right.
    const isLatest = [...sheet.tracks.values()].every(({ lastStep }) => lastStep <= track.lastStep);
    if (!isLatest) sheet.x = Math.max(sheet.x, track.free);
    broadcast = { box: addLabel(sheet, track, send, step), wording, receivers: new Set() };
    track.broadcast = broadcast;
  }
  const { box, receivers } = broadcast;
  const x = rightOf(box);
  sheet.origins.set(send, { x, box, fold: null });
  sheet.head = Math.max(sheet.head, x + gaps.arrow);
  for (const message of messages) {
    receivers.add(message.to);
    if (sheet.tracks.has(message.to)) addFlight(sheet, { send, message, box, x, since: step });
  }
}
