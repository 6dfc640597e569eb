import { createElement } from 'react';
import { describe, expect, test } from 'vitest';
import { entries } from '../../src/cli/entries';
import { createTranslator } from '../../src/engine/i18n/translator';
import { chapterRanges } from '../../src/engine/trace-formats/chapter-ranges';
import { figureOf } from '../../src/features/share/pictures/figure';
import { figureFile } from '../../src/features/share/pictures/figure-file';
import { easel, handoutInput } from '../../src/features/share/pictures/picture-fixture';
import { isDiagram } from '../../src/features/share/ui/export/settings';
import { createPlayer } from '../../src/state/player/create-player';
import { stillClock } from '../../src/state/player/player-fixture';
import { sourceOf } from '../../src/state/player/source-fixture';
import { offeredViews } from '../../src/ui/band/views';

const t = createTranslator('en');

function played(text: string) {
  const player = createPlayer({ entries, scenarios: [sourceOf('figure', text)] }, stillClock());
  player.getState().toEnd();
  return player;
}
const cluster = (commands: string, rules = '') =>
  played(`---\nservers: 3\nrules: {${rules}}\n---\nrun settled\n${commands}\n`);
const whiteImage = (width: number, height: number) => ({
  width,
  height,
  data: new Uint8ClampedArray(4 * width * height).fill(255),
});

/** Node paints nothing, so the file is not cropped. */
async function drawn(player, figure, changes = {}): Promise<string> {
  const wish = { figure, range: handoutInput(player).range, t, ...changes };
  const drawings = await figureOf(player.getState(), wish);
  return figureFile(drawings, { title: 'A & <B>', t: wish.t }, { easel, pixels: async () => whiteImage(1, 1) });
}
const textsIn = (svg: string): string[] => Array.from(svg.matchAll(/>([^<\n]+)</g), ([, text]) => text);
const rowsIn = (svg: string): number => textsIn(svg).join().split('S1,S2,S3').length - 1;

const crashed = cluster('S1 create /a "1"\nrun settled\ncrash leader\nrun settled');

const namingServers = ['states', 'algorithm', 'logs', 'znodes', 'time', 'cards'];

const drawnByViews = offeredViews(crashed.getState().entry).filter((view) => !isDiagram(view));

describe.each([...drawnByViews, 'cards'])('the figure %s', (figure) => {
  test('is on white, and needs no other files, style sheets or scripts', async () => {
    const svg = await drawn(crashed, figure);
    expect(svg.match(/https?:[^"]*/g)).toEqual(['http://www.w3.org/2000/svg']);
    expect(svg).not.toMatch(/var\(|currentcolor|class=|style=|NaN|undefined|Infinity|#fffefb|Rule off/i);
    expect(svg).toMatch(/^<svg.*\n<rect [^>]*fill="#ffffff"\/>\n<title>A &amp; &lt;B&gt;<\/title>/);
    expect(svg).toMatch(namingServers.includes(figure) ? />S[12]/ : /<text/);
  });

  test('names the rule that is off, once', async () => {
    expect((await drawn(cluster('', 'majority-commits: off'), figure)).match(/Rule off: “/g)).toHaveLength(1);
  });
});

test('a figure is cropped to its ink, with a margin', async () => {
  // With the room for overhanging texts, the drawing has 200 × 200 units. Each pixel has two.
  const image = whiteImage(100, 100);
  for (const pixel of [40 * 100 + 59, 44 * 100 + 50]) image.data[4 * pixel] = 0;
  const drawing = createElement('svg', { viewBox: '10 20 72 72' });
  const svg = await figureFile([drawing], { title: '', t }, { easel, pixels: async () => image });
  expect(svg).toContain('viewBox="0 0 52 42"');
  expect(svg).toContain('translate(-30 -20)');
});

test('Time names each period in the language of the reader', async () => {
  expect(await drawn(crashed, 'time')).toContain('>epoch 2');
  expect(await drawn(crashed, 'time', { t: createTranslator('zh-CN') })).toContain('集群不可写');
});

test('Time has several rows for a long run, and one for a few steps', async () => {
  expect(rowsIn(await drawn(crashed, 'time'))).toBeGreaterThan(1);
  expect(rowsIn(await drawn(crashed, 'time', { range: { from: 0, to: 1 } }))).toBe(1);
});

test('each step is in exactly one chapter', () => {
  const { run, trace } = handoutInput(crashed);
  const ranges = chapterRanges(run, trace);
  expect(ranges.map(({ title }) => title)).toEqual(run.chapters.map(({ title }) => title));
  expect([...ranges.map(({ from }) => from), trace.steps.length]).toEqual([0, ...ranges.map(({ to }) => to + 1)]);
});
