import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { createTranslator } from '../../../../engine/i18n/translator';
import { worldOf } from '../../../../engine/runs/selectors';
import { layoutOf } from '../../../../ui/views/logs/layout';
import { LogsDrawing } from '../../../../ui/views/logs/logs-drawing';
import { isSameSheet, sheetOf } from '../../../../ui/views/logs/sheet';
import { story } from '../../explain/story/story';
import { played } from '../played';

const trace = played(`---
protocol: raft
servers: 3
disks: {S1: {term: 3, log: [1, 1, 3, 3]}, S2: {term: 3, log: [1]}, S3: {term: 3, log: [1, 1, 2]}}
---
run 1ms
timer S1 electionTimeout in 0ms
run settled
partition S1 / S2 S3
S1 set x 1
timer S2 electionTimeout in 0ms
run 100ms
crash S2
crash S1
`);
const worlds = Array.from({ length: trace.steps.length }, (_, step) => worldOf(trace, step));

function notedIn({ processes }) {
  const leader = processes
    .flatMap(({ state }) => (state?.value === 'leader' ? state.context : []))
    .sort((a, b) => b.stable.term - a.stable.term)[0];
  return Object.entries(leader?.role.peers ?? {}).map(([id, { match, next }]) => [`S${id}`, match, next]);
}

it.each([358, 1280])('marks the indexes of the newest leader at each step, in a table of %i px', (width) => {
  const cases = new Map(worlds.map((world) => [String(notedIn(world)), world]));
  expect(cases.size).toBeGreaterThan(8);
  for (const world of cases.values()) {
    const sheet = sheetOf(story, world);
    const wishes = { ringed: [], quoted: [], opened: [] };
    const layout = layoutOf(sheet, { width, height: 300, textSize: 16 }, wishes, createTranslator('en'));
    const markup = renderToStaticMarkup(
      <svg role="presentation">
        <LogsDrawing sheet={sheet} layout={layout} rings={[]} />
      </svg>,
    );
    const slotsBefore = (x) => layout.columns.filter((column) => column.x + column.width < Number(x) + 1).length;
    const rows = [
      ...markup.matchAll(
        /<title>(S\d)[^<]*matchIndex (\d+), nextIndex (\d+).*?"matchIndex" d="M(\S+).*?"nextIndex" d="M(\S+)/g,
      ),
    ];
    expect(rows.map(([, name, match, next]) => [name, Number(match), Number(next)])).toEqual(notedIn(world));
    expect(rows.map(([, name, , , dot, arrow]) => [name, slotsBefore(dot), slotsBefore(arrow) + 1])).toEqual(
      notedIn(world),
    );
  }
});

it('draws the table again when only an index has changed', () => {
  for (const [i, world] of worlds.slice(1).entries())
    if (isSameSheet(sheetOf(story, worlds[i]), sheetOf(story, world)))
      expect(notedIn(world)).toEqual(notedIn(worlds[i]));
});
