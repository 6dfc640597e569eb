import { expect, it } from 'vitest';
import { readAnyHistory } from '../../src/engine/histories/notations/read-any-history';

const callsIn = (text: string): string =>
  readAnyHistory(text)
    .operations.map(({ client, type, value }) => `${client.at(-1)} ${type} ${value}`)
    .join(', ');

it.each([
  'P1 W(y)3; P2 R(y)3',
  'P1 W(y)3 P2 R(y)3',
  'C1 Wy3 / C2 Ry3',
  '进程1 W(y)3；进程2 R(y)3。',
  ...[
    "    (P2's step comes after it has seen y=3)",
    ' (y=3 was written by P1).',
    '（P2读到了P1写的值）',
    ' -- P2 sees it',
  ].map((remark) => `P1: W(y)=3\nP2: R(y)=3${remark}`),
])('reads %j', (text) => expect(callsIn(text)).toBe('1 write 3, 2 read 3'));

it('takes a call after a dash for no remark', () => {
  expect(callsIn('P1: W(y)3 -- write y 4')).toBe('1 write 3, 1 write 4');
});

it.each([
  ['P1 W(x)1 R(x) P2 R(x)1', 'short'],
  ['P1 W(x)1 x2 R(x)1', 'short'],
  ['P1: W(x)1 (R(x)=0)', 'short'],
  ['Alice W(x)1; Bob R(x)1', 'colon'],
])('refuses %j', (text, id) => {
  expect(readAnyHistory(text).problems).toMatchObject([{ expected: { id: `notation.expected.${id}` } }]);
});
