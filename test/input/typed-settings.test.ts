import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { loadOffers } from '../../src/app/protocol-parts';
import { entries } from '../../src/cli/entries';
import { readSpec } from '../../src/engine/experiments/chart-spec';
import { createTranslator } from '../../src/engine/i18n/translator';
import { freshDraft, withAnswers } from '../../src/engine/runs/start/draft';
import { readStart } from '../../src/engine/runs/start/read-start';
import { readScript } from '../../src/engine/scenario/read-script';
import { problemText } from '../../src/engine/scenario/transcript';
import { readText } from '../../src/state/player/start/read-text';
import { readScenarioFile } from '../../src/state/player/start/scenario-file';
import { answerTo } from '../command-line';

const t = createTranslator('en');
const textOf = (fields) => `---\n${fields}\n---\n`;
const read = (fields) => readScript({ file: 'mine.txt', text: textOf(fields) }, entries);
const said = (problems) => problems.map((each) => `${each.line}:${each.column} ${problemText(each, t)}`);

describe('a range for one duration', () => {
  const fields = 'protocol: raft\nconfig:\n  heartbeat: 40ms..600ms';
  const warning =
    'found "40ms..600ms", expected one duration instead of a range. Only the first time counts, which is 40ms';

  it('counts with its start, and gets a warning', () => {
    const { setup, warnings } = read(fields).script;
    expect([setup.config.heartbeat, said(warnings)]).toEqual([40, [`4:14 ${warning}`]]);
    expect(read('clients: {A: {callbacks: 5..9}}').script.warnings).toMatchObject([{ found: '5..9' }]);
    expect(read('protocol: raft\nconfig: {heartbeat: 40..40}').script.warnings).toEqual([]);
  });

  it.each([[['run']], [['experiment', 'outage', '--runs', '1', '--setup']]])('does not stop %j', async (words) => {
    const folder = mkdtempSync(join(tmpdir(), 'ensemble-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'range.txt');
    writeFileSync(file, textOf(fields));
    expect(await answerTo([...words, file])).toMatchObject({ status: 0, errors: [`${file}:4:14: ${warning}`] });
  });

  it('opens on the page with that warning, from a file, a text and the form', async () => {
    const expected = { id: 'scenario.oneDuration', values: { what: '40ms' } };
    const opened = { scenario: expect.objectContaining({ parts: expect.anything() }) };
    const text = textOf(fields);
    expect(readScenarioFile({ file: 'mine.txt', text }, entries)).toMatchObject({ ...opened, notice: { expected } });
    const offers = await loadOffers({ entries });
    const titles = () => ({ en: 'Mine' });
    expect(readText(text, offers, titles)).toMatchObject({ ...opened, problem: { expected } });
    const draft = freshDraft(offers.find(({ entry }) => entry.protocol.id === 'raft'));
    expect(readStart(withAnswers(draft, { 'config.heartbeat': '40..600' }), titles)).toMatchObject({
      result: opened,
      mistakes: [],
      problems: [{ path: ['config', 'heartbeat'] }],
    });
  });
});

it.each([
  [
    'heartbeat: 200',
    '3:21 found "200", expected a shorter heartbeat, because electionTimeout must begin above the heartbeat. Its default is 150..300',
  ],
  [
    'heartbeat: 200, electionTimeout: 200',
    '3:43 found "200", expected an electionTimeout that begins above the heartbeat of 200 ms',
  ],
  ['heartbeat: soon', '3:21 found "soon", expected one duration in 1ms..60s, such as 50ms'],
])('the message for {%s} says what to change', (config, message) => {
  expect(said(read(`protocol: raft\nconfig: {${config}}`).problems)).toEqual([message]);
});

it.each([
  ['protocol: raft\nnoOp: off', '3:1 found "noOp", expected this setting under the key “config”'],
  ['Protocol: raft\nheartBeat: 40', '3:1 found "heartBeat", expected this setting under the key “config”'],
  ['tickTme: 40', '2:1 found "tickTme", expected one of servers'],
])('the message for %j quotes the key as it was typed', (fields, message) => {
  expect(said(read(fields).problems)).toEqual([expect.stringContaining(message)]);
});

it.each(['later: {S3: S1}', 'later: S3'])('the message for %j says that the cluster has no spares', (line) => {
  expect(said(read(`protocol: raft\n${line}`).problems)).toEqual([expect.stringContaining('this cluster has none')]);
  expect(said(read(`protocol: raft\nspares: 1\n${line}`).problems)).toEqual([expect.stringContaining('S6')]);
});

it.each([
  ['timing: {latency: 1,5ms}', 'scenario.commaInMap'],
  ['timing: {loss: 0,5%}', 'scenario.commaInMap'],
  ['timing: {disk: 1,5, latency: 2}', 'scenario.commaInMap'],
  ['protocol: raft\nconfig: {heartbeat: 40,5ms}', 'scenario.commaInMap'],
  ['clients: {C1: {timeout: 4000,5ms}}', 'scenario.commaInMap'],
  ['timing: {5ms}', 'scenario.oneOf'],
  ['timing: {latency: 1, 5ms: 2}', 'scenario.oneOf'],
  ['timing: {latency: 1, slow}', 'scenario.oneOf'],
])('the message for %j names a decimal comma only if there is one', (fields, id) => {
  expect(read(fields).problems).toMatchObject([{ expected: { id } }]);
});

describe('a setting on the wrong level', () => {
  const under = (key) => `this setting under the key “${key}”`;
  const top = 'this key at the top level of the front matter, not under another key';

  it.each([
    ['protocol: raft\nheartbeat: 40', under('config')],
    ['protocol: raft\nelectionTimeout: 1s', under('config')],
    ['protocol: raft\ntiming: {electionTimeout: 1s}', under('config')],
    ['protocol: raft\ncommits-own-term: off', under('rules')],
    ['protocol: saga\nconfig: {latency: 5ms}', under('timing')],
    ['protocol: multi-paxos\nloss: 1%', under('timing')],
    ['clients: 1\nmaxSessionTimeout: 9s', under('config')],
    ['protocol: paxos\nconfig: {acceptors: 5}', top],
    ['config: {title: Mine}', top],
  ])('names the right one in %j', (fields, expected) => {
    expect(read(fields).problems.map((each) => t(each.expected))).toEqual([expected]);
  });

  it.each(['heartbeat: 40', 'config: {speed: 1}', 'start: start', 'disks: {S1: {seed: 1}}'])(
    'is not the mistake in %j',
    (fields) => {
      expect(read(fields).problems).toMatchObject([{ expected: { id: 'scenario.oneOf' } }]);
    },
  );
});

it.each([
  ['10 %', 0.1],
  ['0', undefined],
  ['none', undefined],
])('timing.loss reads %j', (loss, share) => {
  expect(read(`timing:\n  loss: ${loss}`).script.setup.timing.loss).toBe(share);
});

it('a list of two numbers is not taken for one number with a decimal comma', () => {
  expect(read('timing:\n  latency: 1,5').script.setup.timing.latency).toEqual([1500, 1500]);
  for (const fields of ['timing: {latency: [1, 5]}', 'timing: {loss: [0, 0]}', 'config: {tickTime: [20, 0]}'])
    expect(read(fields).ok, fields).toBe(false);
});

describe('a row of timeouts', () => {
  it('has one id in a link, however it is spelled', () => {
    const words = 'experiment=raft-timeouts&add=150..200&add=150–200 ms&add=150ms-1s&add=soon';
    expect(readSpec(new URLSearchParams(words)).value.added).toEqual(['150-200', '150-1000', 'soon']);
  });

  it.each(['150..200', '150–200'])('can be %s after --row', async (row) => {
    const { output } = await answerTo(['experiment', 'raft-timeouts', '--row', row, '--runs', '1', '--format', 'csv']);
    expect(output).toMatch(/^row,seed,ms\n150-200,1,[\d.]+\n$/);
  });

  it.each(['150.5..200', '150-1s', '150-1,500'])('cannot be %s', async (row) => {
    const answer = await answerTo(['experiment', 'raft-timeouts', '--row', row]);
    expect(answer).toMatchObject({ status: 2, errors: [expect.stringContaining('is no range of timeouts')] });
  });
});
