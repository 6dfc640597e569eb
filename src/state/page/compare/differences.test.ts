import { expect, it } from 'vitest';
import { instant, processId, type StepIndex } from '../../../engine/kernel/ids';
import { emptyVector, vectorOf } from '../../../engine/kernel/vector';
import type { Cut } from '../../../engine/story/telling';
import { firstOwnAct, networksPartAt, ownActs } from './differences';

it('two runs part where only one network is cut', () => {
  const cut: Cut = { at: instant(5), pairs: [[processId(1), processId(2)]] };
  const healed: Cut = { at: instant(9), pairs: [] };
  expect(networksPartAt([vectorOf([cut]), emptyVector()])).toBe(5);
  expect(networksPartAt([vectorOf([cut]), vectorOf([cut, healed])])).toBe(9);
  expect(networksPartAt([vectorOf([cut]), vectorOf([cut])])).toBeNull();
});

it('names the acts that only one run has had by now', () => {
  const done = (...acts: readonly (readonly [number, string])[]) =>
    acts.map(([at, text], i) => ({ at: instant(at), text, step: i as StepIndex }));
  const runs = [done([1, 'A'], [2, 'C'], [9, 'C']), done([1, 'A'], [3, 'B'], [4, 'C'])] as const;
  const own = (when: number) =>
    ownActs(runs, [instant(when), instant(when)]).map((acts) => acts.map(({ text }) => text));
  expect(own(5)).toEqual([[], ['B']]);
  expect(own(9)).toEqual([['C'], ['B']]);
  expect(firstOwnAct(runs)).toBe(3);
  expect(firstOwnAct([runs[0], runs[0]])).toBeNull();
});

it('takes the same delay for one act, even if its message has another number', () => {
  const delay = (number: number) => [
    { text: `delay Vote S1 -> S2 ${number} by 1ms`, at: instant(1), step: 0 as StepIndex },
  ];
  expect(firstOwnAct([delay(2), delay(3)])).toBeNull();
});
