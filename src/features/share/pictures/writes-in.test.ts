import { describe, expect, it } from 'vitest';
import type { Cell } from '../../../engine/contract/story';
import { writesIn } from './writes-in';

const cell = (slot: number, label: string, writes: string): Cell => ({
  ...{ slot, label, writes },
  ...{ era: 1, where: 'disk', committed: true },
});
const [first, second] = [cell(0, '1.1', '/a'), cell(1, '1.2', '/b')];

describe('the writes of a run', () => {
  it('appear once, in the order of the log', () => {
    expect(writesIn([second, first, second], [])).toEqual(['1.1 (/a)', '1.2 (/b)']);
  });

  it('do not include those of the setup', () => {
    expect(writesIn([first, second], [first])).toEqual(['1.2 (/b)']);
  });

  it('have no names if two of them have the same label', () => {
    expect(writesIn([cell(0, '1', 'x = 1'), cell(1, '1', 'x = 2')], [])).toEqual([]);
  });
});
