import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readHistory } from './read-history';
import { verdictOn } from './verdict';
import { declarationsOf, lineText, withChanged } from './write-history';

/** The calls are separated by `|`, and one client makes them in turn. */
function operationsOf(calls, more = '') {
  const lines = calls.split('|').map((call, i) => `A ${2 * i}..${2 * i + 1} ${call}`);
  const { operations, problems } = readHistory([...lines, more].join('\n'));
  expect(problems).toEqual([]);
  return operations;
}

describe('a typed call', () => {
  it.each([
    ...[
      'x "1"',
      "x '1'",
      'x “1”',
      'x ‘1’',
      'x `1`',
      'x 「1」',
      '"x" "1"',
      'x 1,',
      'x 1;',
      'x 1。',
      'x "1",',
      'x 1, ok',
    ],
    ...[
      'x=1',
      'x=1 ok',
      'x = 1',
      'x= 1',
      'x =1',
      'x="1" ok',
      'x＝1',
      'x:=1',
      'x: 1',
      'x:1 ok',
      'x, 1',
      'x,1 ok',
      'x → 1',
      'x<-1',
    ],
    ...['(x, 1)', '(x,1) ok', '("x", "1");', '(x) -> 1', '(x):1', '(x)=1', '(x=1)', '[x 1]', 'x 1 -> OK'],
  ])('has the key x and the value 1 in “%s”', (rest) => {
    const tail = rest.startsWith('(') ? rest : ` ${rest}`;
    const found = operationsOf(`write${tail}|read${tail}|read x 1`).map(({ key, value }) => [key, value]);
    expect(found).toEqual(new Array(3).fill(['x', '1']));
  });

  it.each([
    ' x 1 -2 ok',
    ' x 1, -2, ok',
    ' x [1 -2] ok',
    ' x (1,-2) ok',
    '(x, 1, -2) = ok',
    ' x 1->-2 ok',
    ' x "1" => "-2" ok.',
  ])('sets x from 1 to -2 in “cas%s”', (rest) =>
    expect(operationsOf(`cas${rest}`)).toMatchObject([{ key: 'x', expected: '1', value: '-2', hasFailed: false }]),
  );

  it.each([
    ['write job:1 ok|read job:1 ok', 'job:1', 'ok'],
    ['write id=7 new|write id=7 ok', 'id=7', 'ok'],
    ['write (1,2) a', '(1,2)', 'a'],
    ['write x =', 'x', '='],
    ['write x YQ==', 'x', 'YQ=='],
    ['write x {"a":"b","c":1}', 'x', '{"a":"b","c":1}'],
    ["write x it's # it's", 'x', "it's"],
    ['read x "?"', 'x', '?'],
    ['write x "a # b," # c', 'x', 'a # b,'],
  ])('keeps the signs that belong to a word in “%s”', (calls, key, value) =>
    expect(operationsOf(calls).at(-1)).toMatchObject({ key, value }),
  );

  it.each([
    ['put x "a"|append x "b"|get x "ab"', 'ab'],
    ['put x a,|append x b,|get x ab,', 'ab'],
    ['append x a,|append x b,|get x a,b,', 'a,b,'],
    ['append x a,|append x b,', 'a,b,'],
    ['get x null|append x a|append x " b"', 'a b'],
    ['get x ""|append x a', 'a'],
  ])('appends in “%s”', (calls, value) => expect(verdictOn(operationsOf(`${calls}|get x ?`)).values).toEqual([value]));

  it('reads back as it was written', async () => {
    const text = fc.string({ unit: fc.constantFrom(...'a1 #"\',;.:=->()[]?', 'ok'), maxLength: 4 });
    const property = fc.property(
      text,
      text,
      text,
      fc.constantFrom('read', 'write', 'append', 'cas'),
      (key, value, other, type) => {
        const call = type === 'cas' ? { type, value, expected: other, hasFailed: false } : { type, value };
        const operation = {
          ...call,
          line: 1,
          client: 'A',
          key,
          from: 0,
          to: 1,
          initial: { value: other, isAssumed: false },
        };
        const written = [`${lineText(operation)} # note`, ...declarationsOf([operation])].join('\n');
        expect(readHistory(written)).toEqual({ operations: [operation], problems: [] });
        expect(withChanged(written, operation)).toBe(written);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 500 });
  });
});

describe('the first value of a key', () => {
  const judged = (calls, more) => {
    const { linearizable, sequential, notes } = verdictOn(operationsOf(calls, more));
    return [linearizable, sequential, ...notes.map(({ kind }) => kind)];
  };

  it.each(['0', '"0"', 'null', 'NULL', '""', "''", 'None', '(nil)', '⊥', '空', 'false'])(
    'is assumed to be %s, until a write',
    (first) => {
      expect(judged(`read x ${first}|write x 10|read x 10|read y nil`)).toEqual([true, true, 'assumed']);
      expect(judged(`cas x ${first} 1 ok`)).toEqual([true, true, 'assumed']);
      expect(judged(`write x 1|read x ${first}`)).toEqual([false, false, 'assumed']);
    },
  );

  it.each(['read x 7', 'read x 0|write x 0', 'read x 0|read x nil', 'read x 0|read x null'])(
    'stays nil in “%s”',
    (calls) => expect(judged(calls)).toEqual([false, false, 'beginsAsNil']),
  );

  it.each(['recorded', 'initial x nil'])('is not assumed after “%s”', (line) =>
    expect(judged('read x 0', line)).toEqual([false, false]),
  );

  it.each(['initial x 7', 'Initially: y=0, X=7', 'init x = "7"'])(
    'is stated by “%s”, and comes before every write',
    (line) => {
      expect(judged('read x 7|write x 7', line)).toEqual([true, true]);
      expect(judged('write x 1|read x 7', line)).toEqual([false, false]);
    },
  );

  it.each([
    ['initial', 8, 'key'],
    ['initial x', 10, 'value'],
    ['initial x 0 x 1', 13, 'oneInitial'],
  ])('is refused in “%s”', (text, column, id) =>
    expect(readHistory(text).problems).toMatchObject([{ line: 1, column, expected: { id: `history.expected.${id}` } }]),
  );
});
