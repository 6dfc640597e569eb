import { expect, it } from 'vitest';
import { shippedLessons } from '../../src/cli/lesson-files';
import { createTranslator } from '../../src/engine/i18n/translator';
import { stretchOf } from '../../src/engine/lessons/position';
import { chooseLanes } from '../../src/engine/messages/choose-lanes';
import { draw } from '../../src/engine/messages/diagram/draw';
import { diagramAt, layOut } from '../../src/engine/messages/diagram/live-layout';
import { sizes } from '../../src/engine/messages/diagram/shapes';
import { exchangeOf } from '../../src/engine/messages/exchange';
import { stepAt } from '../../src/engine/runs/timeline';
import { choicesHeights } from '../../src/ui/views/messages/choices';
import { columnsIn } from '../../src/ui/views/messages/columns';
import { rowsOfStretch, zoomToFit } from '../../src/ui/views/messages/stop-window';
import { performedOnce } from './performed-once';

const stops = new Map(
  shippedLessons()
    .filter((lesson) => lesson.stops.some(({ directions }) => directions.some(({ text }) => text === 'show messages')))
    .flatMap((lesson) => performedOnce(lesson).value.stops.map((stop) => [`${lesson.id}/${stop.id}`, stop]))
    .filter(([, { picture }]) => picture === 'messages'),
);

/** The view on a projector of 1280 × 720, in a reader of 1366 × 650, and on a phone of 390 × 844. */
const rooms = {
  slide: { width: 1170, height: 495, zoom: 2, isProjected: true },
  question: { width: 750, height: 487, zoom: 2, isProjected: true },
  reader: { width: 585, height: 375, zoom: 1.02 },
  phone: { width: 338, height: 300, zoom: 1 },
};

async function pictureOf(id, room, stretch = stretchOf(stops.get(id), true), language = 'en') {
  const { trace, entry } = stretch;
  const to = stepAt(trace, stretch.to);
  const exchange = exchangeOf(trace, entry.portrait, await entry.annotator());
  const columns = columnsIn(room.width / room.zoom, chooseLanes(exchange, to, createTranslator(language)), null);
  const layout = layOut(exchange, { ...columns, showsAll: false, t: createTranslator(language) });
  const span = rowsOfStretch(exchange, layout, stretch, room.height / room.zoom - choicesHeights.mouse);
  const above = choicesHeights.mouse * room.zoom;
  const zoom = zoomToFit(span, room.height - above, room.zoom, room.isProjected);
  return {
    rows: draw(diagramAt(layout, to), span).rows,
    zoom,
    width: zoom * columns.width,
    height: above + zoom * (sizes.namesHeight + span.bottom - span.top),
  };
}

it.each([...stops])('the messages of %s are whole on a slide, in the reader and on a phone', async (id, stop) => {
  for (const room of [stop.kind === 'predict' ? rooms.question : rooms.slide, rooms.reader, rooms.phone])
    for (const language of ['en', 'zh-CN'])
      for (const isTurned of [false, true]) {
        const { rows, zoom, width, height } = await pictureOf(id, room, stretchOf(stop, isTurned), language);
        const texts = rows.flatMap(({ shapes }) => shapes).filter(({ type }) => type === 'text');
        expect(rows.map(({ type }) => type)).toContain('arrows');
        expect(
          texts.filter(({ text, size }) => text.endsWith('…') || size * zoom < (room.isProjected ? 22 : 12)),
        ).toEqual([]);
        expect(width).toBeLessThanOrEqual(room.width);
        expect(height).toBeLessThanOrEqual(room.height);
      }
});

it.each([...stops].filter(([, { kind }]) => kind === 'predict'))('%s shows nothing of its answer', async (id, stop) => {
  const question = stretchOf(stop, false);
  const shown = async (stretch) =>
    (await pictureOf(id, rooms.phone, stretch)).rows.map(({ shapes, text }) => ({ shapes, text }));
  const before = await shown(question);
  expect(await shown(stop.second)).not.toEqual(before);
  expect(await shown({ ...question, trace: stop.second.trace })).toEqual(before);
});

it.each([
  ['all-or-nothing/phase-1', 'VOTE YES', 3],
  ['all-or-nothing/phase-2', 'ACK', 3],
  ['third-phase/can-commit', 'VOTE YES', 3],
  ['third-phase/pre-commit', 'ACK', 3],
  ['third-phase/do-commit', 'ACK', 6],
  ['choosing-one-value/phase-1', 'Promise', 2],
  ['path-of-a-write/acks', 'PROPOSAL', 4],
  ['path-of-a-write/observer', 'INFORM', 1],
])('%s shows how %s arrives %i times', async (id, label, count) => {
  const targets = (await pictureOf(id, rooms.slide)).rows.flatMap((row) => row.targets);
  const arrived = targets.filter(({ text, arrow }) => text.startsWith(label) && arrow && arrow.fate !== 'flying');
  expect(new Set(arrived.map(({ step }) => step)).size).toBe(count);
});

it.each([
  ['all-or-nothing/phase-2', /VOTE YES.*COMMIT.*ACK/],
  ['path-of-a-write/commit', /REQUEST.*PROPOSAL.*ACK.*COMMIT/],
  ['choosing-one-value/ask-first', /Accepted 1: x.*crash.*Prepare 2/],
  ['choosing-one-value/all-of-paxos', /Prepare.*Promise.*Accept.*learns/],
])('%s also shows the earlier rows that its text speaks of', async (id, rows) => {
  expect((await pictureOf(id, rooms.phone)).rows.map(({ text }) => text).join()).toMatch(rows);
});
