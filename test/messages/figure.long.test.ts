import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { entries } from '../../src/cli/entries';
import { folderWith } from '../../src/cli/folder-fixture';
import { shippedScenarios } from '../../src/cli/shipped';
import { createTranslator } from '../../src/engine/i18n/translator';
import { figurePages } from '../../src/engine/messages/figure/figure-pages';
import { pictureFile } from '../../src/engine/messages/figure/picture-file';
import { currentTrace } from '../../src/engine/runs/selectors';
import { finish } from '../../src/engine/runs/work';
import { escaped } from '../../src/engine/text/markup';
import { chapterRanges } from '../../src/engine/trace-formats/chapter-ranges';
import { makeDiagram, pngProblem } from '../../src/features/share/ui/export/make-diagram';
import { createPlayer } from '../../src/state/player/create-player';
import { stillClock } from '../../src/state/player/player-fixture';
import { sourceOf } from '../../src/state/player/source-fixture';
import { toldRun } from '../../src/state/player/story/told-run';
import { changeLaneChoice } from '../../src/ui/views/messages/lane-choice';
import { answerTo } from '../command-line';

const t = createTranslator('en');

function played(text: string) {
  const player = createPlayer({ entries, scenarios: [sourceOf('figure', text)] }, stillClock());
  player.getState().toEnd();
  return player.getState();
}
const textOf = (name: string) => readFileSync(shippedScenarios().find(({ id }) => id === name).path, 'utf8');
const shipped = (name: string) => played(textOf(name));
const cluster = (commands: string, rules = '') =>
  played(`---\nservers: 3\nrules: {${rules}}\n---\nrun settled\n${commands}\n`);

const settings = { range: 'whole', title: 'A & <B>', blanks: [], isSolution: false };
const pictureOf = (state, changes = {}, words = t) =>
  makeDiagram({ ...settings, ...changes }, { state, t: words }, new AbortController().signal);
const drawn = async (...wish) => finish(pictureFile(await pictureOf(...wish)));
const textsIn = (svg: string) => Array.from(svg.matchAll(/>([^<]+)<\/text>/g), ([, text]) => text);
const rowsIn = (svg: string) => /<desc>(.*)<\/desc>/s.exec(svg)[1].split('\n');

const crashed = cluster('S1 create /a "1"\nrun settled\ncrash leader\nrun settled');
const chapters = chapterRanges(toldRun(crashed), currentTrace(crashed));
const withoutRule = cluster('', 'majority-commits: off');

describe('a figure of Messages', () => {
  test('has its title, and needs no other files, style sheets or scripts', async () => {
    const svg = await drawn(crashed);
    expect(svg.match(/https?:[^"]*/g)).toEqual(['http://www.w3.org/2000/svg']);
    expect(svg).not.toMatch(/var\(|currentcolor|class=|style=|NaN|undefined|Infinity|Rule off/i);
    expect(textsIn(svg).slice(0, 4)).toEqual(['A &amp; &lt;B&gt;', 'S1', 'S2', 'S3']);
  });

  test('names the rule that is off, once', async () => {
    expect((await drawn(withoutRule)).match(/Rule off: “/g)).toHaveLength(1);
  });

  test('names each chapter with those of its steps that are chosen', async () => {
    const [first, second] = chapters;
    const texts = textsIn(await drawn(crashed, { range: 'steps', from: 3, to: second.to }));
    expect(texts.filter((text) => text.includes(' · '))).toEqual([
      `${t(first.title)} · steps 3–${first.to + 1}`,
      `${t(second.title)} · steps ${second.from + 1}–${second.to}`,
    ]);
  });

  test('shows why a proposer gives up its own value', async () => {
    const texts = textsIn(await drawn(shipped('paxos-must-propose')));
    expect(texts.join('|')).toMatch(/propose y.*Prepare 2.*Promise 2, has 1: x.*Accept 2: x/);
  });

  test('shows who waits for whom, and explains only the signs that it has', async () => {
    const texts = textsIn(await drawn(shipped('cell-c3a')));
    expect(texts.join('|')).toMatch(/waits for C/);
    expect(texts).toContain(t('exchange.sign.lost'));
    expect(texts).not.toContain(t('exchange.sign.refusal'));
  });

  test('has the lanes and the switch of the view', async () => {
    const state = cluster('run 3s');
    const { setup } = currentTrace(state);
    expect(await drawn(state)).not.toContain('>PING');
    changeLaneChoice(setup, { hidden: [setup.processes[0].id], showsAll: true });
    const svg = await drawn(state);
    expect(svg).toContain('>PING');
    expect(textsIn(svg)).not.toContain('S1');
    changeLaneChoice(setup, { hidden: setup.processes.map(({ id }) => id) });
    expect(await pictureOf(state)).toMatchObject({ problem: { id: 'export.problem.noMessages' } });
  });

  test('is whole as SVG if it is too long for a PNG and for paper', async () => {
    const state = cluster('run 600s');
    expect(pngProblem(await pictureOf(state))).toBeNull();
    changeLaneChoice(currentTrace(state).setup, { showsAll: true });
    const picture = await pictureOf(state);
    expect(t(pngProblem(picture))).toContain('at most 250. Choose fewer steps');
    expect(figurePages(picture.figure, { firstHeight: 900, height: 900 })).toBe('tooLong');
    expect(rowsIn(finish(pictureFile(picture)))).toHaveLength(picture.figure.diagram.rowCount);
  });

  test('has each row on exactly one page, below the names', async () => {
    const pages = figurePages((await pictureOf(crashed)).figure, { firstHeight: 250, height: 400 });
    expect(pages.flatMap(rowsIn)).toEqual(rowsIn(await drawn(crashed)));
    for (const [i, page] of pages.entries()) {
      expect(textsIn(page).slice(0, 3)).toEqual(['S1', 'S2', 'S3']);
      expect(Number(/ height="(.*?)"/.exec(page)[1])).toBeLessThanOrEqual(i === 0 ? 250 : 400);
    }
  });

  test('leaves no piece of a few rows on a page, keeps whole what fits on one, and shrinks only for that or to save a sheet', async () => {
    const { figure } = await pictureOf(crashed);
    const sizeOf = (page, side) => Number(new RegExp(` ${side}="(.*?)"`).exec(page)[1]);
    for (let firstHeight = 0; firstHeight <= 700; firstHeight += 20) {
      const pages = figurePages(figure, { firstHeight, height: 700 });
      expect(Math.min(...pages.map((page) => rowsIn(page).length)), `${firstHeight}`).toBeGreaterThanOrEqual(6);
      expect(Math.max(...pages.map((page) => sizeOf(page, 'height')))).toBeLessThanOrEqual(700);
    }
    const [whole] = figurePages(figure, { firstHeight: 5000, height: 5000 });
    const [width, height] = [sizeOf(whole, 'width'), sizeOf(whole, 'height')];
    const widthsWith = (first, other) =>
      figurePages(figure, { firstHeight: first * height, height: other * height }).map(
        (page) => sizeOf(page, 'width') / width,
      );
    expect(widthsWith(1.01, 1.01)).toEqual([1]);
    expect(widthsWith(0.97, 1.01)).toEqual([expect.closeTo(0.96)]);
    // It would fit on two sheets in two pieces as well.
    expect(widthsWith(0.6, 1.01)).toEqual([1]);
    expect(widthsWith(0.6, 0.93)).toEqual([expect.closeTo(0.92)]);
    expect(widthsWith(0.6, 0.8)).toEqual([1, 1]);
  });
});

describe('an exam', () => {
  const retrying = played(textOf('cell-c3a').replace(/^(re)?start .*/ms, 'run 10s\n'));

  test.each(['en', 'zh-CN'])('has a blanked label only in its solution, in %s', async (language) => {
    const words = createTranslator(language);
    for (const state of [crashed, retrying, shipped('paxos-must-propose')]) {
      const { labels } = await pictureOf(state, {}, words);
      const texts = new Map(labels.toReversed().map(({ blankKey, text }) => [blankKey, text]));
      expect(texts.size).toBeGreaterThan(5);
      for (const text of texts.values()) {
        // “serves” is also a part of “serves epoch 1”.
        const blanks = [...texts].filter(([, other]) => other.includes(text)).map(([key]) => key);
        expect(await drawn(state, { blanks }, words)).not.toContain(escaped(text));
        expect(await drawn(state, { blanks, isSolution: true }, words)).toContain(escaped(text));
      }
    }
  });

  test('numbers its blanks from the top, and keeps the other labels', async () => {
    const { labels } = await pictureOf(crashed);
    const keys = ['UPTODATE', 'PROPOSAL 1.1: create /a'].map(
      (text) => labels.find((each) => each.text === text).blankKey,
    );
    const exam = await pictureOf(crashed, { blanks: keys.toReversed() });
    const expected = labels.map(({ blankKey, text }) =>
      keys.includes(blankKey) ? `(${keys.indexOf(blankKey) + 1})` : text,
    );
    expect(exam.labels.map(({ text }) => text)).toEqual(expected);
  });

  test('keeps only requests and faults with “All”', async () => {
    const paxos = await drawn(shipped('paxos-must-propose'), { blanks: 'all' });
    expect(textsIn(paxos).filter((text) => /\b[xy]\b|Pr|Accept/.test(text))).toEqual(['propose x', 'propose y']);
    expect(await drawn(retrying)).toContain('retries');
    const commit = await drawn(retrying, { blanks: 'all' });
    expect(commit).not.toMatch(/commit|vote|decision-|waits/i);
    expect(textsIn(commit)).toContain('crash');
  });

  test('has no blank for a message that only repeats its request', async () => {
    const state = shipped('service-without-reads-wait-for-writes');
    const sets = async (blanks) => textsIn(await drawn(state, { blanks })).filter((text) => /^set \/\S+ /.test(text));
    expect((await sets([])).length).toBeGreaterThan(1);
    expect(await sets('all')).toEqual(await sets([]));
  });

  test('counts only the chapters that it draws', async () => {
    const svg = await drawn(shipped('paxos-must-propose'), { blanks: 'all' });
    expect(
      textsIn(svg)
        .join()
        .match(/Part \d/g),
    ).toEqual(['Part 1', 'Part 2']);
  });

  test('tells nothing in its title, its chapters or its rules', async () => {
    const svg = await drawn(crashed, { blanks: 'all' });
    for (const text of ['A &amp;', ...chapters.map(({ title }) => t(title))]) expect(svg).not.toContain(text);
    expect(svg).toContain(`>Part 2 · steps ${chapters[1].from + 1}–`);
    const head = textsIn(await drawn(withoutRule, { blanks: 'all' })).slice(0, 3);
    expect(head).toEqual(['Message diagram', 'With changed rules', 'at the start']);
    expect(await drawn(withoutRule, { blanks: 'all', isSolution: true })).toContain('Rule off: “');
  });
});

describe('--format svg', () => {
  const text = '---\ntitle: A & <B>\nservers: 3\n---\nrun settled\nS1 create /<b>& "1"\nrun 3s\n';
  const written = async (...options) =>
    (await answerTo(['run', join(folderWith({ a: text }), 'a'), '--format', 'svg', ...options])).output;

  test('writes the figure of the page, with the values of users as text', async () => {
    const svg = await written();
    expect(svg).toBe(await drawn(played(text)));
    expect(svg).toContain('/&lt;b&gt;&amp;');
    expect(svg).not.toMatch(/<b>|>PING/i);
  });

  test('draws heartbeats with --every-step', async () => {
    expect(await written('--every-step')).toContain('>PING');
  });
});
