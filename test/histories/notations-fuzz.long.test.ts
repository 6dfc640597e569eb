import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readAnyHistory } from '../../src/engine/histories/notations/read-any-history';
import { historyLimits } from '../../src/engine/histories/operation';
import { linesOf, readHistory } from '../../src/engine/histories/read-history';
import { verdictOn } from '../../src/engine/histories/verdict';
import { lineText } from '../../src/engine/histories/write-history';

const clients = [0, 1, 2];
const draw = fc.record({
  client: fc.constantFrom(...clients),
  type: fc.constantFrom('read', 'write'),
  key: fc.constantFrom('x', 'y'),
  value: fc.constantFrom('1', '2', 'nil'),
  gap: fc.integer({ min: 1, max: 5 }),
  length: fc.integer({ min: 3, max: 8 }),
});

/** Each client has its own remainder of times, so that no two are equal. */
const histories = fc.array(draw, { minLength: 1, maxLength: 7 }).map((draws) => {
  const ends = [...clients];
  return draws.map((each) => {
    const from = ends[each.client] + 3 * each.gap;
    ends[each.client] = from + 3 * each.length;
    return { ...each, from, to: ends[each.client] };
  });
});

const eventsOf = (history) =>
  history
    .flatMap((each) => [
      { ...each, at: each.from, phase: 'invoke', value: each.type === 'read' ? 'nil' : each.value },
      { ...each, at: each.to, phase: 'ok' },
    ])
    .sort((a, b) => a.at - b.at);

const rowsOf = (history, add) =>
  clients.map((id) => history.filter(({ client }) => client === id).reduce(add, `P${id}:`)).join('\n');

const writers = {
  textbook: (history) => rowsOf(history, (row, { type, key, value }) => `${row} ${type[0]}(${key})${value}`),
  bars: (history) =>
    rowsOf(
      history,
      (row, { type, key, value, from, to }) => `${`${row.padEnd(from)}|-${type[0]}${key}${value}`.padEnd(to, '-')}|`,
    ),
  log: (history) =>
    eventsOf(history)
      .map(({ client, phase, type, key, value }) => `${client} :${phase} :${type} [:${key} ${value}]`)
      .join('\n'),
  edn: (history) =>
    `[${eventsOf(history).map(({ client, phase, type, key, value }) => `{:process ${client} :type :${phase} :f :${type} :key "${key}" :value ${value}}`)}]`,
};
const runs = { seed: 1, numRuns: 300 };

it.each(Object.keys(writers))('gives %s the verdict of the same history with time spans', async (notation) => {
  const check = (history) => {
    const { linearizable, sequential } = verdictOn(readHistory(history.map(lineText).join('\n')).operations);
    const read = readAnyHistory(writers[notation](history));
    expect([read.notation, read.problems, read.operations.length]).toEqual([notation, [], history.length]);
    const isOpen = notation === 'textbook' && sequential;
    expect(verdictOn(read.operations)).toMatchObject({ linearizable: isOpen ? null : linearizable, sequential });
  };
  await fc.assert(fc.property(histories, check), runs);
});

it.each(Object.keys(writers))('judges damaged %s, or names a line of it', async (notation) => {
  const noise = fc.string({ unit: fc.constantFrom(...'()[]{}"\\#_:;|-?=1x \t\n→值') });
  const check = (history, place, removed, added) => {
    const whole = writers[notation](history);
    const at = place % whole.length;
    const text = whole.slice(0, at) + added + whole.slice(at + removed);
    const { operations, problems } = readAnyHistory(text);
    expect(problems.filter(({ line }) => linesOf(text)[line - 1] === undefined)).toEqual([]);
    expect(new Set(operations.map(({ line }) => line)).size).toBe(operations.length);
    expect(verdictOn(operations).sequential).toBeTypeOf('boolean');
  };
  await fc.assert(fc.property(histories, fc.nat(), fc.nat(9), noise, check), runs);
});

it('refuses a vector that is cut off anywhere', async () => {
  const check = (history, place) => {
    const text = writers.edn(history);
    expect(readAnyHistory(text.slice(0, 1 + (place % (text.length - 1)))).problems).toHaveLength(1);
  };
  await fc.assert(fc.property(histories, fc.nat(), check), runs);
});

it.each([
  [2 * historyLimits.calls + 1, '0 :invoke :write 1\n0 :ok :write 1\n'.repeat(historyLimits.calls + 2)],
  [historyLimits.operations + 1, 'P1: W(x)1\n'.repeat(historyLimits.operations + 2)],
])('refuses line %i, which is beyond the limit', (line, text) => {
  expect(readAnyHistory(text).problems).toMatchObject([{ line, expected: { id: 'history.expected.fewer' } }]);
});
