import { describe, expect, it } from 'vitest';
import { readAnyHistory } from '../../src/engine/histories/notations/read-any-history';
import { historyLimits } from '../../src/engine/histories/operation';
import { verdictOn } from '../../src/engine/histories/verdict';
import { lineText } from '../../src/engine/histories/write-history';

function read(text) {
  const { operations, problems, remarks } = readAnyHistory(text);
  expect(problems).toEqual([]);
  return {
    ...verdictOn(operations),
    lines: operations.map(lineText),
    remarks: Object.fromEntries(remarks.map(({ id, values }) => [id.replace('notation.', ''), values])),
  };
}

const call = (f, asked, told = asked, type = 'ok') => `0\t:invoke\t:${f}\t${asked}\n0\t:${type}\t:${f}\t${told}\n`;
const map = (type, f, rest) => `{:process 0, :type :${type}, :f :${f}, ${rest}}\n`;

describe('the textbook notation', () => {
  it.each([
    'P1: W(x)1\nP2:    R(x)nil  R(x)1',
    'P1: W(x,1); P2: R(x,nil); R(x,1);',
    '```text\r\nP1：W（x）＝1\r\nP2：R(x) → nil，R(x):1\r\n```',
    'W₁(x)1 R_2(x)nil r_{2}[x=1]',
    '| process | t=1 | t=2 |\n|---|---|---|\n| P1 | W(x)1 | |\n| P2 | **R(x)nil** | R(x)1 |',
    'Time ──>\nP1 ──W(1)── # first\nP2 ──R():nil── Rx1',
  ])('reads %j', (text) => {
    expect(read(text).lines).toEqual(['P1 write x 1', 'P2 read x nil', 'P2 read x 1']);
  });

  it.each([
    ['P1: W(x)a\nP2:       R(x)NIL R(x)a', null, true],
    ['P1:       W(x)a\nP2: R(x)a', null, true],
    ['P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0', false, false],
    ['Initially x = y = 5\nP1: R(x)5 R(y)5', null, true],
    ['Assume x is initially 5.\nP1: R(x)5', null, true],
    ['All variables are initially 5\nP1: R(x)5 R(y)5', null, true],
    ['P1: write(y,1) read() -> 1', null, true],
  ])('judges %j without times', (text, linearizable, sequential) => {
    expect(read(text)).toMatchObject({ linearizable, sequential, isUntimed: true });
  });

  it('lists the values of a question', () => {
    expect(read('P1: W(x)1 W(y)7 W(x)2\nP2: R(y)7 R(x)?').notes).toEqual([{ kind: 'canRead', values: ['1', '2'] }]);
  });

  it('reports remarks, and what may be a second example', () => {
    const { remarks } = read('P1: W(x)1  (the first write)\n\nP1: R(x)1  ← fine');
    expect(remarks).toMatchObject({ asides: { lines: '1, 3' }, continued: { line: 3 } });
  });
});

describe('bars', () => {
  it.each([
    ['|-Wx1-|-Rx0-|', ['C1 1..7 write x 1', 'C1 7..13 read x 0'], false, 'unnamed'],
    ['|-Wx1-|\n      |-Rx0-|', ['C1 1..7 write x 1', 'C2 7..13 read x 0'], true, 'touch'],
    ['|-Wx1-|\nC1:\t|-Rx0-|', ['(1) 1..7 write x 1', 'C1 9..15 read x 0'], false, 'tabs'],
    ['甲：├─W(x,1)─┤\nB:  [-R(x)→1-]', ['甲 5..14 write x 1', 'B 5..14 read x 1'], true, 'bars'],
    ['A: |-Wx1---\nB:           |-Rx0-|', ['A 4.. write x 1', 'B 14..20 read x 0'], true, 'open'],
  ])('reads %j by its columns', (text, lines, linearizable, remark) => {
    expect(read(text)).toMatchObject({ lines, linearizable, remarks: { [remark]: {} } });
  });
});

it.each([
  ['C1: |-Wx1-| (due to a retry)', 'C1 5..11 write x 1', { lines: '1' }],
  ['C1: |-Wx1-|(sent twice)', 'C1 5..11 write x 1', { lines: '1' }],
  ['P1: W(x)a (the first write)', 'P1 write x a', { lines: '1' }],
  ['P1: W(x,1) [the first write]', 'P1 write x 1', { lines: '1' }],
  ['P1: W1 (x = 1)', 'P1 write x 1', undefined],
])('tells a remark from the arguments of an operation in %j', (text, line, asides) => {
  const { lines, remarks } = read(text);
  expect([lines, remarks.asides]).toEqual([[line], asides]);
});

it.each([
  ['Exercise 4\nC1: |-Wx1-|', ['C1 5..11 write x 1'], '1'],
  [
    'Is this sequentially consistent?\n1. P1: W(x)1\n2. P2: R(x)1\nOrder: W(x)1 R(x)1',
    ['P1 write x 1', 'P2 read x 1'],
    '1, 4',
  ],
  ['Question 2 (4 marks)\nA 0..1 write x 1', ['A 0..1 write x 1'], '1'],
  ['A: |-write(x=7)-| ok |-read(x)-| returns 7', ['A 4..17 write x 7', 'A 22..32 read x 7'], undefined],
])('reads the operations of %j, and names the lines of prose', (text, operations, prose) => {
  const { lines, remarks } = read(text);
  expect([lines, remarks.prose?.lines]).toEqual([operations, prose]);
});

describe('calls and answers', () => {
  it.each([
    ['1', '"1"', false],
    ['1', '1.0', false],
    [':a', '":a"', false],
    ['"a"', '"A"', false],
    ['nil', '"nil"', false],
    ['9007199254740992', '9007199254740993', false],
    ['1N', '+1', true],
    ['"\\u0041"', '"A"', true],
    ['{:a #{1 2}, :b (1)}', '{:b [1] :a #{2 1}}', true],
  ])('compares %s with %s', (written, found, isSame) => {
    expect(read(call('write', written) + call('read', 'nil', found)).linearizable).toBe(isSame);
  });

  it.each([
    ['a failed write', call('write', 1, 1, 'fail') + call('read', 'nil', 1), false],
    ['a failed cas that fits', call('write', 1) + call('cas', '[1 2]', '[1 2]', 'fail') + call('read', 'nil', 1), true],
    ['a late effect', call('write', 1, ':timed-out', 'info') + call('read', 'nil') + call('read', 'nil', 1), true],
    ['a call without an answer', `1 :invoke :write 1\n${call('read', 'nil', 1)}`, true],
    ['a 0 that nobody writes', call('read', 'nil', 0), false],
    ['a stated first value', `initial 0\n${call('read', 'nil', 0)}`, true],
    ['keys', call('write', '[1 2]') + call('write', '[3 4]') + call('read', '[1 nil]', '[1 2]'), true],
    ['vectors as values', call('write', '[1 2]') + call('write', '[3 4]') + call('read', 'nil', '[1 2]'), false],
    ['a cas with a key', call('write', '[1 2]') + call('cas', '[1 [2 3]]'), true],
    ['a flat cas with a key', call('cas', '[1 nil 3]') + call('read', '[1 nil]', '[1 3]'), true],
    ['a cas of vectors', call('write', '[1 2]') + call('cas', '[[1 2] [3 4]]'), true],
    [
      'appends',
      call('get', 'nil', '""') + call('append', '"a"') + call('append', '"B"') + call('get', 'nil', '"aB"'),
      true,
    ],
  ])('judges %s', (_, text, linearizable) => {
    expect(read(text).linearizable).toBe(linearizable);
  });

  it('says where Knossos may judge otherwise', () => {
    expect(read(call('read', 'nil', 0)).notes).toEqual([{ kind: 'otherInitial', value: '0' }]);
    expect(read(call('write', 1) + call('read', 'nil', 0)).notes).toEqual([]);
    expect(read(call('write', 1) + call('read', 'nil')).notes).toEqual([{ kind: 'readsNil' }]);
  });

  it('reads tags, comments and exceptions', () => {
    const exception =
      ':exception #error {:via [{:type java.io.IOException, :at [a$b <init> "}\n;" -2]}], :o #object[X 0x1f \\]]}';
    const text = `; {\n[#jepsen.history.Op${map('invoke', 'put', ':key "k", :value 1, :node :n1')} #_{} ${map('info', 'put', exception)}]`;
    expect(read(text)).toMatchObject({ lines: ['P0 2.. write "k" 1'], remarks: { fields: { fields: ':node' } } });
  });

  it.each([
    ['info', ['P0 1.. write x 1', 'P1 3..4 read x nil']],
    ['fail', ['P1 3..4 read x nil']],
  ])('accepts any text as the value of a row with :%s', (type, lines) => {
    const rows = `${call('write', 1, 'timed out after "5 s', type)}1 :invoke :read nil\n1 :ok :read nil`;
    expect(read(rows).lines).toEqual(lines);
  });

  it('counts what it leaves out of a log', () => {
    const rows = `:nemesis\t:info\t:start\t#<odd\n${call('write', 1)}`.replace(
      /^(?=.)/gm,
      'INFO [worker 3] jepsen.util: ',
    );
    const text = `INFO jepsen.core - Running test\n${rows}Linearizable prefix was:\n${call('write', 1)}`;
    expect(read(text)).toMatchObject({
      lines: ['P0 3..4 write x 1'],
      remarks: { nemesis: { count: 1 }, skipped: { count: 4, line: 1 } },
    });
  });

  it.each([
    ['txn', 'txn'],
    ['add', 'set / counter'],
    ['enqueue', 'queue'],
    ['acquire', 'mutex'],
    ['echo', 'echo'],
  ])('refuses :%s by name', (f, workload) => {
    expect(readAnyHistory(call('read', 'nil') + call(f, 1)).problems).toMatchObject([
      { line: 3, expected: { values: { workload } } },
    ]);
  });
});

it.each([
  ['short', 2, 'P1: W(x)a\nP2: R(x) R(x)a'],
  ['short', 1, 'P1: W(1,x)'],
  ['short', 2, 'Ann: W(x)1\nBob: reads one'],
  ['initial', 1, 'x starts at 5\nP1: R(x)5'],
  ['noOrder', 3, 'P1: W(x)1\nP2: R(x)1\nWitness: W(x)1 R(x)1'],
  ['oneExample', 3, 'Valid:\nP1: W(x)1\nInvalid:\nP1: R(x)2'],
  ['margin', 1, '(a) C1: |-Wx1-|\nC2: |-Rx1-|'],
  ['name', 2, 'Ann    Bob\nW(x)a  R(x)a'],
  ['name', 2, 'P1: W(x)a\n    R(x)a'],
  ['name', 2, 'P1:    P2:\nW(x)a  R(x)a'],
  ['name', 2, 'T1     T2\nW(x)a  R(x)a'],
  ['subscript', 1, 'H: W1(x)a R2(x)a'],
  ['key', 1, 'P1: W(x)1 W(y)1 R(1)'],
  ['shorter', 1, 'W(x)1 '.repeat(historyLimits.row)],
  ['bar', 2, '|-Wx1-|\n|-Rx1--'],
  ['bar', 1, '|-Wx1-- |-Rx1-|'],
  ['bar', 1, '|-Wx1--Rx1-|'],
  ['closer', 2, `[${map('invoke', 'read', '')}${map('ok', 'read', ':value 1')}`],
  ['map', 1, map('invoke', 'write', ':value 1 :value 2')],
  ['string', 1, map('invoke', 'write', ':value "a')],
  ['depth', 1, map('invoke', 'write', '['.repeat(1000))],
  ['event', 2, `${map('invoke', 'read', '')}{:type :ok}`],
  ['row', 2, '0 :invoke :read nil\n0 :o'],
  ['row', 1, call('write', 'a b')],
  ['value', 2, call('read', 'nil', '')],
  ['call', 1, '0 :ok :read 1'],
  ['answer', 2, '0 :invoke :read nil\n0 :invoke :read nil'],
  ['answer', 2, call('read', '[1 nil]', '[2 1]')],
  ['answer', 2, call('write', '[nil 1]', '[7 1]')],
  ['oneHistory', 3, `${call('write', 1)}...\n${call('write', 1)}`],
  ['function', 1, call('delete', 1)],
  ['text', 1, call('append', 1)],
  ['cas', 1, call('cas', 1)],
  ['edn', 2, '[\n{"process": 0, "type": "invoke", "f": "read"}]'],
  ['client', 1, ':nemesis :info :start nil'],
])('expects “%s” in line %i of text %#', (id, line, text) => {
  const { operations, problems } = readAnyHistory(text);
  expect([operations, problems.map((each) => [each.expected.id.split('.').at(-1), each.line])]).toEqual([
    [],
    [[id, line]],
  ]);
});

it('keeps time spans whose values look like another notation', () => {
  expect(read('# |-Wx1-|\nA 0..1 write(x, ":type :ok")').lines).toEqual(['A 0..1 write x ":type :ok"']);
});

describe('a history of another object', () => {
  const expectedIn = (text) => readAnyHistory(text).problems.map(({ line, expected }) => [line, expected.id]);

  it.each([
    ['A: ------|q.enq(a)|--|q.enq(b)|->\nB: --|q.deq(a)|---------------->', 1],
    ['A 0..3 write x 1\nB 1..4 dequeue q a', 2],
    ['A: |--Wx1--|\nB:   |--inc--|', 2],
    ['P1: W(x)1 push(a)', 1],
  ])('is refused for that reason: %j', (text, line) =>
    expect(expectedIn(text)).toEqual([[line, 'notation.otherObject']]),
  );

  it('is not assumed for a key or a comment with such a word', () =>
    expect(expectedIn('A 0..3 write lock 1\nB 4..5 read lock # after pop()')).toEqual([
      [2, 'history.expected.result'],
    ]));

  it('asks for bars, and not for time spans, in a drawing of a register', () =>
    expect(expectedIn('A: ---|r.write(1)|--->')).toEqual([[1, 'notation.expected.bar']]));
});
