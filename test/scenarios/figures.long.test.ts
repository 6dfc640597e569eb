import { readFileSync } from 'node:fs';
import { createElement } from 'react';
import { describe, expect, test } from 'vitest';
import { entries } from '../../src/cli/entries';
import { shippedScenarios } from '../../src/cli/shipped';
import { createTranslator } from '../../src/engine/i18n/translator';
import { chapterRanges } from '../../src/engine/trace-formats/chapter-ranges';
import { figureOf } from '../../src/features/share/pictures/figure';
import { figureFile } from '../../src/features/share/pictures/figure-file';
import { easel, handoutInput } from '../../src/features/share/pictures/picture-fixture';
import { createPlayer } from '../../src/state/player/create-player';
import { stillClock } from '../../src/state/player/player-fixture';
import { sourceOf } from '../../src/state/player/source-fixture';
import { offeredViews } from '../../src/ui/band/views';
import { changeLaneChoice } from '../../src/ui/views/messages/lane-choice';

const { signal } = new AbortController();
const t = createTranslator('en');

function played(text: string) {
  const player = createPlayer({ entries, scenarios: [sourceOf('figure', text)] }, stillClock());
  player.getState().toEnd();
  return player;
}
const textOf = (name: string) => readFileSync(shippedScenarios().find(({ id }) => id === name).path, 'utf8');
const shipped = (name: string) => played(textOf(name));
const cluster = (commands: string, rules = '') =>
  played(`---\nservers: 3\nrules: {${rules}}\n---\nrun settled\n${commands}\n`);
const whiteImage = (width: number, height: number) => ({
  width,
  height,
  data: new Uint8ClampedArray(4 * width * height).fill(255),
});

/** The file, or why there is none. Node paints nothing, so it is not cropped. */
async function drawn(player, figure, changes = {}): Promise<string> {
  const wish = { figure, range: handoutInput(player).range, isBlank: false, t, ...changes };
  const drawings = await figureOf(player.getState(), wish, signal);
  if (typeof drawings === 'string') return drawings;
  return figureFile(drawings, { title: 'A & <B>', t: wish.t }, { easel, pixels: async () => whiteImage(1, 1) });
}
const textsIn = (svg: string): string[] => Array.from(svg.matchAll(/>([^<\n]+)</g), ([, text]) => text);
const rowsIn = (svg: string): number => textsIn(svg).join().split('S1,S2,S3').length - 1;

const crashed = cluster('S1 create /a "1"\nrun settled\ncrash leader\nrun settled');

const namingServers = ['states', 'algorithm', 'logs', 'znodes', 'time', 'messages', 'cards'];

describe.each([...offeredViews(crashed.getState().entry), 'cards'])('the figure %s', (figure) => {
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

test.each(['time', 'messages'])('%s has several rows for a long run, and one for a few steps', async (figure) => {
  expect(rowsIn(await drawn(crashed, figure))).toBeGreaterThan(1);
  expect(rowsIn(await drawn(crashed, figure, { range: { from: 0, to: 1 } }))).toBe(1);
});

describe('a figure of Messages', () => {
  test('shows why a proposer gives up its own value', async () => {
    const texts = textsIn(await drawn(shipped('paxos-must-propose'), 'messages'));
    expect(texts.join('|')).toMatch(/propose y.*Prepare 2.*Promise 2, has 1: x.*Accept 2: x/);
  });

  test('shows who waits for whom, and explains only the signs that it has', async () => {
    const texts = textsIn(await drawn(shipped('cell-c3a'), 'messages'));
    expect(texts.join('|')).toMatch(/waits for C/);
    expect(texts).toContain(t('export.key.lost'));
    expect(texts).not.toContain(t('export.key.refusal'));
  });

  test('has no answer in the file without labels', async () => {
    const paxos = await drawn(shipped('paxos-must-propose'), 'messages', { isBlank: true });
    expect(textsIn(paxos).filter((text) => /\b[xy]\b|Pr|Accept/.test(text))).toEqual(['propose x', 'propose y']);
    const commit = await drawn(shipped('cell-c3a'), 'messages', { isBlank: true });
    expect(commit).not.toMatch(/commit|vote|decision-|waits/i);
    expect(textsIn(commit)).toContain('crash');
    const empty = commit.matchAll(/<rect[^>]* width="(\d+)" height="24"[^>]*>\n(?:<text[^>]*\/>\n)?<\/g>/g);
    expect(new Set(Array.from(empty, ([, width]) => width)).size).toBe(1);
  });

  test('does not name a folded retry without labels', async () => {
    const alone = played(textOf('cell-c3a').replace(/^(re)?start .*/ms, 'run 10s\n'));
    expect(await drawn(alone, 'messages')).toContain('again ×');
    const blank = await drawn(alone, 'messages', { isBlank: true });
    expect(blank).toContain(t('export.blank.retries'));
    expect(blank).not.toMatch(/again ×|decision-/i);
  });

  test('keeps the values of users as text', async () => {
    const svg = await drawn(cluster('S1 create /<b>& "1"\nrun settled'), 'messages');
    expect(svg).toContain('/&lt;b&gt;&amp;');
    expect(svg).not.toContain('<b>');
  });

  test('has the lanes and the switch of the view', async () => {
    const player = cluster('run 3s');
    const { setup } = handoutInput(player).trace;
    expect(await drawn(player, 'messages')).not.toContain('>PING');
    changeLaneChoice(setup, { hidden: [setup.processes[0].id], showsAll: true });
    const svg = await drawn(player, 'messages');
    expect(svg).toContain('>PING');
    expect(textsIn(svg)).not.toContain('S1');
  });

  test('is refused if its steps have too many messages, or none', async () => {
    const player = cluster('run 200s');
    const input = handoutInput(player);
    const { setup } = input.trace;
    changeLaneChoice(setup, { showsAll: true });
    expect(await drawn(player, 'messages')).toBe('tooLong');
    changeLaneChoice(setup, { hidden: setup.processes.map(({ id }) => id) });
    expect(await drawn(player, 'messages')).toBe('noMessages');
  });
});

test('each step is in exactly one chapter', () => {
  const { run, trace } = handoutInput(crashed);
  const ranges = chapterRanges(run, trace);
  expect(ranges.map(({ title }) => title)).toEqual(run.chapters.map(({ title }) => title));
  expect([...ranges.map(({ from }) => from), trace.steps.length]).toEqual([0, ...ranges.map(({ to }) => to + 1)]);
});
