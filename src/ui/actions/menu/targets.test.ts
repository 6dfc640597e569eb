import { expect, it } from 'vitest';
import { messageId } from '../../../engine/kernel/ids';
import { nearest, type Target } from './targets';

const token = { form: 'entry', label: '1.2', era: 1, final: false, wave: '' } as const;
const target = (id: number, x: number): Target => ({
  ...{ id: messageId(id), token, isHeld: false, direction: 1 },
  placeAt: (now) => ({ x: x + now, y: 100 }),
});

it('finds the nearest message where it is now, but none that is far away', () => {
  const targets = [target(1, 0), target(2, 30)];
  const find = (x: number, y: number): number | undefined => nearest(targets, { x, y }, 100, 28)?.id;
  expect(find(105, 95)).toBe(1);
  expect(find(128, 110)).toBe(2);
  expect(find(20, 100)).toBeUndefined();
  expect(find(105, 130)).toBeUndefined();
});
