import '../../src/cli/provide-texts';
import { createTranslator } from '../../src/engine/i18n/translator';
import type { ProtocolEntry } from '../../src/engine/kernel/entry';
import { undelivered } from '../../src/engine/messages/endings';
import { exchangeOf } from '../../src/engine/messages/exchange';
import type { Exchange } from '../../src/engine/messages/exchange-types';
import { layOut } from '../../src/engine/messages/layout';
import { rowsOf } from '../../src/engine/messages/rows';
import { sceneOf } from '../../src/engine/messages/scene';
import { type MessageScene, sizes } from '../../src/engine/messages/scene-types';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { textWidth } from '../../src/engine/text/text-width';

/** The steps that are also wrapped into rows. */
const range = { from: 0, to: 200, width: 1100 };

/** Lays a run out folded in English, with everything in Chinese, and in rows. */
export async function problemsOfMessages(trace: AnyTrace, entry: ProtocolEntry): Promise<readonly string[]> {
  const exchange = exchangeOf(trace, entry.portrait, await entry.annotator?.());
  const lanes = trace.setup.processes.map(({ id }) => id);
  const options = { lanes, showsAll: false, t: createTranslator('en') };
  const [folded, everything] = [options, { lanes, showsAll: true, t: createTranslator('zh-CN') }].map((each) => {
    const layout = layOut(exchange, each);
    return sceneOf(layout, { left: 0, right: layout.width, playhead: exchange.length });
  });
  const rows = rowsOf(exchange, options, range);
  if (rows === null) return ['too many rows'];
  const problems = [folded, everything, ...rows].flatMap((scene) => [
    ...problemsOfBoxes(scene),
    ...problemsOfArrows(scene),
  ]);
  if (rows.some(({ right }) => right > range.width)) problems.push('a row is too wide');
  if (endedArrows(rows) !== endedArrows([folded])) problems.push('the rows have other arrows than the view');
  return [...new Set([...problems, ...problemsOfFlights(exchange, everything)])];
}

const endedArrows = (scenes: readonly MessageScene[]): string =>
  scenes
    .flatMap(({ arrows }) => arrows)
    .filter(({ ended }) => ended !== null && ended <= range.to)
    .map(({ sent, ended, text, fate }) => `${sent} ${ended} ${text} ${fate}`)
    .sort()
    .join();

function* problemsOfBoxes({ boxes }: MessageScene): Generator<string> {
  const sorted = boxes.toSorted((a, b) => a.y - b.y || a.x - b.x);
  for (const [i, { x, y, width, text }] of sorted.entries()) {
    const next = sorted[i + 1];
    if (next && next.y - y < sizes.boxHeight && next.x < x + width) yield `"${text}" overlaps "${next.text}"`;
    if (textWidth(text, sizes.fontSize, true) > width) yield `"${text}" is wider than its box`;
    if (/^$|^[a-z-]+(\.[a-zA-Z][\w-]*)+$|undefined|\[object/.test(text)) yield `"${text}" is no text`;
  }
}

function* problemsOfArrows({ arrows, boxes, lanes }: MessageScene): Generator<string> {
  const byKey = new Map(boxes.map((box) => [box.key, box]));
  const byLane = new Map(lanes.map(({ y, process }) => [process, boxes.filter((box) => box.y === y)]));
  let previousEnd = 0;
  for (const { box, text, from, to, x1, x2, y1, y2, ended } of arrows.toSorted(
    (a, b) => a.ended - b.ended || a.x2 - b.x2,
  )) {
    const label = byKey.get(box);
    const distance = label?.process === from ? label.x + label.width - x1 : label?.x - x2;
    if (!label?.fullText.includes(text) || Math.abs(distance) > 8) yield `"${text}" has no label`;
    if (x2 <= x1) yield `"${text}" goes back`;
    if (ended === null) continue;
    if (x2 < previousEnd) yield `"${text}" ends before an earlier step`;
    const yAt = (x) => y1 + ((y2 - y1) * (x - x1)) / (x2 - x1);
    const covers = ({ x, y, width }) =>
      x <= x2 && x + width > x1 && (x2 < x + width + 8 || Math.abs(yAt(x + width) - y) < sizes.boxHeight / 2);
    if (byLane.get(to).some(covers)) yield `"${text}" ends under a label`;
    previousEnd = x2;
  }
}

/** The arrows that have not ended must be the messages that the world still has. */
function problemsOfFlights({ trace }: Exchange, { arrows }: MessageScene): readonly string[] {
  const drawn = arrows.filter(({ fate }) => fate === 'flying').map(({ sent, to }) => `${sent} to ${to}`);
  const real = undelivered(trace.head.world)
    .filter(({ parcel }) => parcel.type === 'message')
    .map(({ cause, to }) => `${cause} to ${to}`);
  return drawn.sort().join() === real.sort().join() ? [] : [`in flight: ${drawn}, but the world has ${real}`];
}
