import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Ajv from 'ajv/dist/2020.js';
import { afterAll, describe, expect, it } from 'vitest';
import { answerTo } from '../../test/command-line';
import { experimentIds } from '../engine/experiments/chart-spec';
import { toneOf } from '../engine/experiments/lanes';
import { durationText } from '../engine/text/duration-text';

const read = (path) => readFileSync(join(import.meta.dirname, '../..', path), 'utf8');
const schema = JSON.parse(read('public/schema/experiment-1.json'));
const manual = read('docs/reference/experiments.md');

const folder = mkdtempSync(join(tmpdir(), 'ensemble-experiment-'));
afterAll(() => rmSync(folder, { recursive: true }));
function saved(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const call = (line, ...more) => answerTo(['experiment', ...line.split(' ').filter(Boolean), ...more]);
async function printed(line, ...more) {
  const { status, output, errors } = await call(line, ...more);
  expect({ status, errors }).toEqual({ status: 0, errors: [] });
  return output;
}
const rowsOf = async (line, ...more) => JSON.parse(await printed(`--format json ${line}`, ...more)).rows;
const cellsIn = (text, first) =>
  text
    .split('\n')
    .map((line) => line.split(/ {2,}/))
    .filter((cells) => cells[0] === first);

describe('ensemble experiment', () => {
  it('lists the experiments', async () => {
    expect((await printed('')).match(/^\S+/gm)).toEqual(experimentIds);
    expect(JSON.parse(await printed('--format json'))[0]).toEqual({
      id: 'raft-timeouts',
      question: 'Why random timeouts?',
    });
  });

  it.each([
    ['raft-timeouts', 6],
    ['outage', 12],
    ['distance', 20],
    ['moment', 12],
    ['random-faults', 2],
  ])('prints the rows of all variants of %s as the schema says', async (id, count) => {
    const results = JSON.parse(await printed(`${id} --runs 1 --format json`));
    const validate = new Ajv({ allowUnionTypes: true }).compile(schema);
    expect(validate(results) ? [] : validate.errors).toEqual([]);
    expect([results.id, results.rows.length]).toEqual([id, count]);
  });

  it('has every id and outcome in the schema and in the manual', () => {
    const outcomes = Object.keys(toneOf);
    expect(schema.properties.id.enum).toEqual(experimentIds);
    expect(schema.$defs.outcomeDot.properties.outcome.enum.toSorted()).toEqual(outcomes.toSorted());
    expect([...experimentIds, ...outcomes].filter((word) => !manual.includes(`\`${word}\``))).toEqual([]);
  });

  it('has the same dots in JSON, CSV and text, also for a range of the user', async () => {
    const line = 'raft-timeouts --row 150-200 --runs 4';
    const [row, ...others] = await rowsOf(line);
    expect([row.dots.map(({ seed }) => seed), others]).toEqual([[1, 2, 3, 4], []]);
    const lines = row.dots.map(({ seed, ms }) => `150-200,${seed},${ms}\n`);
    expect(await printed(`${line} --format csv`)).toBe(`row,seed,ms\n${lines.join('')}`);
    const [fastest, , median, slowest] = row.dots
      .toSorted((a, b) => a.ms - b.ms)
      .map(({ ms }) => durationText(1000 * ms));
    expect(cellsIn(await printed(line), '150-200')).toEqual([['150-200', '4', fastest, median, slowest, '0']]);
  });

  it('counts a run beyond the limit as longer', async () => {
    const line = 'raft-timeouts --row 150-150 --runs 1';
    expect(await printed(`${line} --format csv`)).toBe('row,seed,ms\n150-150,1,\n');
    const over = Array(3).fill('over 10 s');
    expect(cellsIn(await printed(line), '150-150')).toEqual([['150-150', '1', ...over, '1', '41 s']]);
  });

  it('says the headline, the reason and the assumptions of each variant, but no headline for one row', async () => {
    const text = await printed('moment --runs 3');
    expect(text).toMatch(
      /A split blocks 2PC at \d of 3 moments.*\n3PC takes silence[\s\S]*Simulated times[\s\S]*A crash blocks/,
    );
    const [{ dots }] = await rowsOf('moment --row 2pc-crash --runs 3');
    const blocked = dots.filter(({ outcome }) => outcome === 'blocked').length;
    expect(cellsIn(text, '2pc-crash')[0][cellsIn(text, 'row')[1].indexOf('blocked')]).toBe(String(blocked));
    expect(await printed('moment --row raft-crash --runs 1')).not.toContain('blocks');
  });

  it('counts all runs of random faults', async () => {
    const text = await printed('random-faults --runs 2');
    expect(text.match(/12 faults, 300 writes/g)).toHaveLength(2);
    const counts = text.match(/(?<= {2})\d+$/gm).map(Number);
    expect(counts.reduce((sum, count) => sum + count)).toBe(600);
  });

  it('aligns a table in Chinese', async () => {
    const [head, row] = (await printed('outage --row raft-kill --runs 1 --language zh-CN')).split('\n').slice(2);
    expect(head).toContain('中位数');
    expect(head.length + head.match(/\p{Script=Han}/gu).length).toBe(row.length);
  });
});

describe('the scenario of a dot', () => {
  it.each([
    'raft-timeouts --row 150-200 --seed 4294967295',
    'raft-timeouts --row 150-150 --seed 1',
    'outage --row zookeeper-pause --seed 0',
    'outage --setup main-job --row servers-3 --seed 2',
    // Its `config` has only settings of clients.
    'outage --setup znode-limits --row servers-3 --seed 1',
    'distance --row 3pc-2 --seed 3',
    'moment --row 2pc-split --seed 2',
    'random-faults --row raft --seed 2',
  ])('of %s runs', async (line) => {
    expect(await answerTo(['run', saved('dot.txt', await printed(line))])).toMatchObject({ status: 0, errors: [] });
  });

  it('breaks an invariant if its outcome is inconsistent', async () => {
    const [{ dots }] = await rowsOf('moment --row 3pc-skeen-split --runs 15');
    const { seed } = dots.find(({ outcome }) => outcome === 'inconsistent');
    const ran = await answerTo(['run', saved('dot.txt', await printed(`moment --row 3pc-skeen-split --seed ${seed}`))]);
    expect([ran.status, ran.errors[0]]).toEqual([1, expect.stringContaining('invariant')]);
  });
});

describe('--setup', () => {
  const slow = '---\nprotocol: Raft\nservers: 3\nconfig: {electionTimeout: 2s..3s}\n---\n';

  it('takes the timeouts of a scenario, and runs none of its commands', async () => {
    const rows = await rowsOf('outage --runs 2 --setup', saved('slow.txt', slow));
    expect(rows.map(({ id }) => id)).toEqual(['servers-3']);
    for (const { ms } of rows[0].dots) expect(ms).toBeGreaterThan(1900);
    const file = saved('dead.txt', `${slow}run settled\ncrash S1 S2\nrun leaderElected\n`);
    expect(await rowsOf('outage --runs 2 --setup', file)).toEqual(rows);
  });

  it.each([
    ['---\nprotocol: 2PC\n---\n', /wrong\.txt: .* but the setup is for two-phase-commit/],
    [slow.replace('servers: 3', 'timing: {latency: 5s}'), /wrong\.txt: .* no leader/],
    ['---\nservers: many\n---\n', /wrong\.txt:2:10: /],
    ['Dear colleague', /wrong\.txt:1:1: /],
    ['', /wrong\.txt: The file is empty/],
  ])('refuses %j', async (text, error) => {
    const refused = await call('outage --setup', saved('wrong.txt', text));
    expect(refused).toEqual({ status: 2, output: '', errors: [expect.stringMatching(error)] });
  });

  it('is never replaced by --output', async () => {
    const file = saved('slow.txt', slow);
    expect((await call('outage --runs 1 --setup', file, '--output', file)).status).toBe(2);
    expect(readFileSync(file, 'utf8')).toBe(slow);
  });
});

it.each([
  ['raft-timeout', 'raft-timeout is not one of raft-timeouts, outage'],
  ['outage raft', 'the argument raft is one too many'],
  ['--runs 5', '--runs needs an experiment'],
  ['--format csv', 'csv is not one of text, json'],
  ['outage --format svg', 'svg is not one of text, json, csv'],
  ...['0', '1001', '1.5', 'x'].map((runs) => [`outage --runs ${runs}`, `${runs} is not a whole number from 1 to 1000`]),
  ['outage --seed 1', 'name the row with --row'],
  ['outage --row raft-kill --seed 4294967296', 'the seed 4294967296'],
  ['outage --row raft-kill --seed 1 --runs 2', 'leave out --runs'],
  ['outage --row raft-kill --seed 1 --format json', 'leave out --format'],
  ['outage --row kill', '--row: The experiment outage has no row “kill”. Its rows are zookeeper-kill'],
  ['raft-timeouts --row 300-150', '--row: “300-150” is no range'],
  ['outage --setup main-job --row servers-2', '--row: “servers-2” is no size'],
  ['distance --setup main-job', '--setup belongs to experiment outage'],
  ['outage --setup nothing.txt', 'no file and no shipped scenario named nothing.txt'],
  ['outage --setup --runs 5', '--setup is not known, or it lacks its value'],
  ['outage --row=', '--row is not known, or it lacks its value'],
])('ensemble experiment %s is refused', async (line, error) => {
  expect(await call(line)).toEqual({ status: 2, output: '', errors: [expect.stringContaining(error)] });
});

it('ensemble replay recognizes the results of an experiment', async () => {
  const file = saved('results.json', await printed('outage --row raft-kill --runs 1 --format json'));
  expect((await answerTo(['replay', file])).errors).toEqual([expect.stringContaining('the results of an experiment')]);
});
