import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Token } from '../../engine/contract/story';
import type { MessageId } from '../../engine/kernel/ids';
import { areTouching, type Candidate, meant, textsFor } from './texts';

const token: Token = { form: 'vote', label: 'S4', era: 'vacant', final: true, wave: '' };
const areaAt = ({ from, to, sentAt, at }: Candidate, instant: number) => ({
  ...{ x: from * 100 + ((to - from) * 100 * (instant - sentAt)) / (at - sentAt), y: 0, width: 30, height: 30 },
});
const candidates = fc
  .array(fc.record({ from: fc.nat(9), to: fc.nat(9), sentAt: fc.nat(200), takes: fc.integer({ min: 5, max: 60 }) }), {
    maxLength: 40,
  })
  .map((flights) =>
    flights.map(
      ({ takes, ...flight }, i): Candidate => ({
        ...flight,
        ...{ id: i as MessageId, at: flight.sentAt + takes, weight: (i % 4) + 1 },
        // The messages of one broadcast may overlap a little.
        tokens: [{ ...token, wave: String(i) }],
      }),
    ),
  );

it.each([
  [true, 'full'],
  [false, 'small'],
])('beside a late message (%s), a vote that changes nothing has the size %s', (isSingledOut, text) => {
  const late: Candidate = { id: 0 as MessageId, from: 0, to: 1, sentAt: 0, at: 100, tokens: [token], weight: meant };
  const idle = { ...late, id: 1 as MessageId, from: 3, to: 4, weight: 0 };
  expect(textsFor([{ ...late, isSingledOut }, idle], areaAt)(idle.id).size).toBe(text);
});

it.each([
  ['entry', false],
  ['vote', true],
] as const)('the %s that a sentence is about stays a mark, even if it crosses another', (form, isSingledOut) => {
  const crossing = [0, 1].map((from): Candidate => {
    const tokens = [{ ...token, form }];
    return { id: from as MessageId, from, to: 1 - from, sentAt: 0, at: 100, tokens, weight: meant, isSingledOut };
  });
  expect(crossing.map(({ id }) => textsFor(crossing, areaAt)(id).size)).toEqual(['full', 'small']);
});

it('up to eight votes that change a card are full, even if they cross', () => {
  const votes = Array.from({ length: 9 }, (_, id) => ({
    id,
    from: id,
    to: 8 - id,
    sentAt: 0,
    at: 50,
    tokens: [token],
    weight: 2,
    isDecisive: true,
  }));
  expect(votes.map(({ id }) => textsFor(votes, areaAt)(id).size)).toEqual([...Array(8).fill('full'), 'small']);
});

describe('messages with text', () => {
  it('are at most five at the same time, and never start where another one is', () => {
    fc.assert(
      fc.property(candidates, (all) => {
        const textOf = textsFor(all, areaAt);
        const shown = all.filter(({ id }) => textOf(id).size === 'full');
        for (const one of shown) {
          const others = shown.filter((other) => other !== one && other.sentAt < one.sentAt && other.at > one.sentAt);
          expect(others.length).toBeLessThan(5);
          const area = areaAt(one, one.sentAt);
          expect(others.some((other) => areTouching(area, areaAt(other, one.sentAt)))).toBe(false);
        }
      }),
    );
  });

  it('are only five of six that fly far apart', () => {
    const six = Array.from({ length: 6 }, (_, i) => ({
      ...{ id: i as MessageId, from: i, to: i, sentAt: 0, at: 50, tokens: [token], weight: 1 },
    }));
    expect(six.map(({ id }) => textsFor(six, areaAt)(id).size)).toEqual([...Array(5).fill('full'), 'small']);
  });

  it('are those that change something, if there is not enough room for all', () => {
    const flight = { from: 0, to: 5, sentAt: 0, at: 50, tokens: [token] };
    const [idle, useful] = [1 as MessageId, 2 as MessageId];
    const textOf = textsFor(
      [
        { ...flight, id: idle, weight: 1 },
        { ...flight, id: useful, sentAt: 1, weight: 2 },
      ],
      areaAt,
    );
    expect([idle, useful].map((id) => textOf(id).size)).toEqual(['small', 'full']);
  });

  it('have a name only while it covers no other message', () => {
    const tokens = [{ ...token, name: 'TRUNC' }];
    const leaving = { id: 1 as MessageId, from: 1, to: 3, sentAt: 0, at: 48, tokens, weight: 1 };
    const other = { ...leaving, id: 2 as MessageId, from: 0, to: 0, tokens: [token] };
    const areaWith = (candidate: Candidate, instant: number, hasName: boolean) => ({
      ...areaAt(candidate, instant),
      width: hasName ? 360 : 30,
    });
    expect(textsFor([leaving], areaWith)(leaving.id).named).toEqual([0, 48]);
    expect(textsFor([leaving, other], areaWith)(leaving.id).named).toEqual([24, 48]);
    expect(textsFor([{ ...leaving, to: 2 }, other], areaWith)(leaving.id)).toEqual({ size: 'full', named: null });
  });
});

it('a vote that changes nothing has its label only while that covers no other', () => {
  const tokens = [{ ...token, detail: { full: { id: 'story.plain', values: {} }, short: '1.2' } }];
  const first: Candidate = { id: 0 as MessageId, from: 0, to: 3, sentAt: 0, at: 48, tokens, weight: 0 };
  const votes = [first, { ...first, id: 1 as MessageId, from: 3, to: 0 }, { ...first, id: 2 as MessageId }];
  expect(votes.map(({ id }) => textsFor(votes, areaAt)(id).named)).toEqual([[0, 48], [0, 20], null]);
});
