import '../../src/cli/provide-texts';
import type { ProtocolEntry } from '../../src/engine/contract/entry';
import { createTranslator } from '../../src/engine/i18n/translator';
import { chooseLanes } from '../../src/engine/messages/choose-lanes';
import type { Diagram } from '../../src/engine/messages/diagram/diagram';
import { draw } from '../../src/engine/messages/diagram/draw';
import { evenColumns } from '../../src/engine/messages/diagram/lanes';
import { diagramAt, layOut } from '../../src/engine/messages/diagram/live-layout';
import { undelivered } from '../../src/engine/messages/endings';
import { exchangeOf } from '../../src/engine/messages/exchange';
import type { Exchange } from '../../src/engine/messages/exchange-types';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { textWidth } from '../../src/engine/text/text-width';
import { problemsOfOrder } from '../messages/rules-of-order';
import { stillDiagram } from '../messages/talking-toys';

const [phone, paper] = [350, 700];

/** Lays a run out for a phone and for paper in both languages, and once with all messages. */
export async function problemsOfMessages(trace: AnyTrace, entry: ProtocolEntry): Promise<readonly string[]> {
  const exchange = exchangeOf(trace, entry.portrait, await entry.annotator?.());
  const to = exchange.length - 1;
  const lanes = trace.setup.processes.map(({ id, name }) => ({ name, processes: [id] }));
  const live = (t, showsAll) => diagramAt(layOut(exchange, { ...evenColumns(lanes, phone), showsAll, t }), to);
  const still = (t) =>
    stillDiagram(
      exchange,
      { ...evenColumns(chooseLanes(exchange, to, t), paper), showsAll: false, t },
      { from: 0, to },
    );
  const [english, chinese] = [createTranslator('en'), createTranslator('zh-CN')];
  const everything = live(chinese, true);
  const problems = [live(english, false), live(chinese, false), still(english), still(chinese), everything].flatMap(
    (diagram) => [...problemsOfOrder(exchange, diagram), ...problemsOfLabels(diagram)],
  );
  return [...new Set([...problems, ...problemsOfFlights(exchange, everything)])];
}

const rowsOf = (diagram: Diagram) => draw(diagram, { top: 0, bottom: diagram.height }).rows;

/** Each text stays in its row, so it can only overlap the texts of that row. */
function* problemsOfLabels(diagram: Diagram): Generator<string> {
  let end = 0;
  for (const { top, height, shapes, type } of rowsOf(diagram)) {
    if (top < end) yield `the row at ${top} overlaps the one above`;
    end = top + height;
    const boxes = shapes.filter((shape) => shape.type === 'text').map(boxOf);
    if (boxes.length === 0 && type !== 'late') yield `the row at ${top} has no label`;
    for (const [i, a] of boxes.entries()) {
      if (/^$|^[a-z-]+(\.[a-zA-Z][\w-]*)+$|undefined|\[object/.test(a.text)) yield `"${a.text}" is no text`;
      if (a.left < 0 || a.right > diagram.width || a.top < top || a.bottom > end) yield `"${a.text}" leaves its row`;
      for (const b of boxes.slice(i + 1))
        if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
          yield `"${a.text}" overlaps "${b.text}"`;
    }
  }
}

function boxOf({ x, y, text, size, anchor, isBold }) {
  const width = textWidth(text, size, isBold);
  const left = x - width * { start: 0, middle: 0.5, end: 1 }[anchor];
  return { text, left, right: left + width, top: y - 0.8 * size, bottom: y + 0.12 * size };
}

/** The arrows that have not ended must be the messages that the world still has. */
function problemsOfFlights({ trace }: Exchange, { draft }: Diagram): readonly string[] {
  const drawn = [...draft.flights.values()]
    .filter(({ row, end }) => row !== null && end === null)
    .map(({ send, message }) => `${send.step} to ${message.to}`);
  const real = undelivered(trace.head.world)
    .filter(({ parcel }) => parcel.type === 'message')
    .map(({ cause, to }) => `${cause} to ${to}`);
  return drawn.sort().join() === real.sort().join() ? [] : [`in flight: ${drawn}, but the world has ${real}`];
}
