import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readAnyHistory } from '../../src/engine/histories/notations/read-any-history';
import { paste } from '../../src/engine/runs/start/paste';
import { pasted } from '../scenarios/typed-start';

const digit = fc.integer({ min: 1, max: 9 });
const titles = `Question #|Q#|Tutorial #|(c) (# marks)|#.|#.1 Safety|[# points]|Spring 202#|第 # 题|例#：日志如下|Logs after the crash|Server logs
The logs look like this|Consider # servers in term #.|Who can win term #?|Is this linearizable?|S1 is the leader.|Note: S2 was slow|Term #|N = #|>|---`;
const title = fc.tuple(fc.constantFrom(...titles.split(/[|\n]/)), digit).map(([text, n]) => text.replaceAll('#', n));
const noise = fc.record({
  above: fc.array(title, { maxLength: 2 }),
  below: fc.array(title, { maxLength: 1 }),
  frame: fc.constantFrom('@', '@', '@', '#. @', '(#) @', '- @', '> @', '> @\n>', '"@"', '“@”'),
  remarks: fc.array(fc.constantFrom('', ' (the newest)', '  # term 4', '  ← slow', ' ✓', ' （最新）'), {
    maxLength: 3,
  }),
});

const withNoise = (rows, { above, below, frame, remarks }) =>
  [...above, ...rows.map((row, i) => frame.replace('#', i + 1).replace('@', row + (remarks[i] ?? ''))), ...below].join(
    '\n',
  );

/** `read` returns the answer, or the number of the line that it refuses. A reader that refuses too much fails too. */
async function expectSameOrRefused(clean, read, leastShare) {
  const numRuns = 150;
  let answered = 0;
  const check = (rows, added) => {
    const text = withNoise(rows, added);
    const [expected, found] = [read(rows.join('\n')), read(text)];
    expect(expected).toBeTypeOf('object');
    if (typeof found === 'number') return void expect(text.split('\n')[found - 1]).toMatch(/\S/);
    expect(found, text).toEqual(expected);
    answered++;
  };
  await fc.assert(fc.property(clean, noise, check), { seed: 1, numRuns });
  expect(answered / numRuns).toBeGreaterThan(leastShare);
}

const rowsOf = (names, row) =>
  fc
    .tuple(fc.constantFrom(...names), fc.array(row, { minLength: 3, maxLength: 4 }))
    .map(([name, rows]) => rows.map((text, i) => (name + text).replaceAll('#', i + 1).replace('@', 'ABCD'[i])));
const listOf = (item) => fc.array(item, { minLength: 1, maxLength: 4 }).map((items) => items.toSorted().join(' '));

it.each([
  ['raft', 'terms', listOf(digit)],
  ['zookeeper', 'votes', digit.map((n) => `(2, ${n}, #)`)],
  ['zookeeper', 'labels', digit.map((n) => `myid=#, zxid=0x30000100${n}`)],
  ['paxos', 'proposals', digit.map((n) => `accepted (${n}, red)`)],
])('reads the same logs of %s from %s with text around them, or refuses a line', async (protocol, _, row) => {
  const empty = pasted(protocol);
  const read = (text) => {
    const { draft, rows, notes } = paste(empty, text, 0);
    return rows === undefined ? notes[0].values.line : draft.cards;
  };
  await expectSameOrRefused(rowsOf(['S#: ', 'Server # ', '@: ', '节点#：', ''], row), read, 0.8);
});

const call = fc.tuple(fc.constantFrom('W', 'R'), digit);

it.each([
  ['textbook notation', rowsOf(['P#: ', 'Client @: ', ''], listOf(call.map(([verb, n]) => `${verb}(x)${n}`))), 0.7],
  ['bars', rowsOf(['C#: ', ''], listOf(call.map(([verb, n]) => `${' '.repeat(n)}|-${verb}x${n}-|`))), 0.6],
  [
    'time spans',
    rowsOf(
      ['@ '],
      call.map(([verb, n]) => `${n}..12 ${verb === 'W' ? 'write' : 'read'} x ${n}`),
    ),
    0.05,
  ],
])('reads the same history from %s with text around it, or refuses a line', async (_, rows, leastShare) => {
  const read = (text) => {
    const { operations, problems } = readAnyHistory(text);
    const start = operations[0]?.from;
    return (
      problems[0]?.line ?? operations.map(({ line, position, from, to, ...rest }) => [from - start, to - start, rest])
    );
  };
  await expectSameOrRefused(rows, read, leastShare);
});
