import { expect, it } from 'vitest';
import { shippedLessons } from '../../src/cli/lesson-files';
import { createTranslator } from '../../src/engine/i18n/translator';
import { stretchOf } from '../../src/engine/lessons/position';
import { exchangeOf } from '../../src/engine/messages/exchange';
import { sceneOfRow } from '../../src/engine/messages/rows';
import { stepAt } from '../../src/engine/runs/timeline';
import { fitStretch, roomAbove, rowPadding } from '../../src/ui/views/messages/fit-stretch';
import { namesWidth } from '../../src/ui/views/messages/message-row';
import { performedOnce } from './performed-once';

const stops = new Map(
  shippedLessons()
    .filter((lesson) => lesson.stops.some(({ directions }) => directions.some(({ text }) => text === 'show messages')))
    .flatMap((lesson) => performedOnce(lesson).value.stops.map((stop) => [`${lesson.id}/${stop.id}`, stop]))
    .filter(([, { picture }]) => picture === 'messages'),
);

/** The view on a projector of 1280 × 720, in a reader of 1366 × 650, and on a phone of 390 × 844. */
const rooms = {
  slide: { width: 1170, height: 477, textSize: 24 },
  question: { width: 750, height: 477, textSize: 24 },
  reader: { width: 585, height: 375, textSize: 13 },
  phone: { width: 338, height: 300, textSize: 13 },
};

async function pictureOf(id, room, isTurned = false, language = 'en') {
  const { trace, entry, from, to } = stretchOf(stops.get(id), isTurned);
  const exchange = exchangeOf(trace, entry.portrait, await entry.annotator());
  const options = {
    lanes: trace.setup.processes.map((each) => each.id),
    showsAll: false,
    t: createTranslator(language),
  };
  const range = { from: stepAt(trace, from) + 1, to: stepAt(trace, to) };
  const { rows, lanes, zoom } = fitStretch(exchange, options, range, room);
  const scenes = rows.map((row) => sceneOfRow(row, { playhead: range.to }));
  return {
    scenes,
    width: Math.floor(zoom * Math.max(...scenes.map((scene) => namesWidth(scene.lanes) + scene.right))),
    height: 1.4 * room.textSize + zoom * rows.reduce((sum, row) => sum + roomAbove(row) + rowPadding, lanes.height),
  };
}

it.each([...stops])('the messages of %s fit on a slide and in the reader', async (id, { kind }) => {
  for (const room of [kind === 'predict' ? rooms.question : rooms.slide, rooms.reader])
    for (const language of ['en', 'zh-CN'])
      for (const isTurned of [false, true]) {
        const { scenes, width, height } = await pictureOf(id, room, isTurned, language);
        expect(scenes[0].boxes).not.toEqual([]);
        expect(width).toBeLessThanOrEqual(room.width);
        expect(height).toBeLessThanOrEqual(room.height);
      }
});

it.each([
  ['all-or-nothing/phase-1', 'VOTE YES', 3],
  ['all-or-nothing/phase-2', 'ACK', 3],
  ['third-phase/can-commit', 'VOTE YES', 3],
  ['third-phase/pre-commit', 'ACK', 3],
  ['third-phase/do-commit', 'ACK', 3],
  ['choosing-one-value/phase-1', 'Promise', 2],
  ['path-of-a-write/acks', 'PROPOSAL', 4],
  ['path-of-a-write/observer', 'INFORM', 1],
])('%s shows how %s arrives %i times', async (id, label, count) => {
  const arrows = (await pictureOf(id, rooms.slide, true)).scenes.flatMap((scene) => scene.arrows);
  expect(arrows.filter(({ text, ended }) => text.startsWith(label) && ended !== null)).toHaveLength(count);
});

it('only rows that lack room leave out their idle lanes', async () => {
  const lanesIn = async (room) =>
    (await pictureOf('the-leader-dies/diff-messages', room)).scenes[0].lanes.map(({ name }) => name);
  expect(await lanesIn(rooms.reader)).toEqual(['S1', 'S2', 'S3']);
  expect(await lanesIn(rooms.phone)).toEqual(['S1', 'S2']);
});
