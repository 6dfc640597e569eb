import { expect, it } from 'vitest';
import type { ChartNode } from '../../../../engine/kernel/describe';
import { drawChart } from '../../../../protocols/shared/chart';
import { exitsOf, innerStates } from './states';

const chart: ChartNode = drawChart('server', {
  initial: 'looking',
  on: { reset: { target: '.looking' } },
  states: {
    looking: {
      initial: 'gathering',
      always: [{ guard: 'isElected', target: 'leading' }],
      states: {
        gathering: { on: { vote: [{ guard: 'isLast', target: 'waiting' }, {}], bell: { target: 'waiting' } } },
        waiting: {},
      },
    },
    leading: { initial: 'serving', states: { discovery: {}, serving: {} } },
    down: {},
  },
});

it('lists the innermost states', () => {
  expect(innerStates(chart).map(({ path }) => path)).toEqual([
    ...['looking.gathering', 'looking.waiting', 'leading.discovery', 'leading.serving', 'down'],
  ]);
});

it('finds the ways out of a state and of the states around it, with their events or guards', () => {
  const exits = exitsOf(chart, ['looking', 'gathering']);
  expect(exits.map(({ name, to, causes }) => [name, to.path, ...causes])).toEqual([
    ['waiting', 'looking.waiting', 'vote', 'bell'],
    ['leading', 'leading.serving', 'isElected'],
  ]);
  expect(exitsOf(chart, ['down']).map(({ to }) => to.path)).toEqual(['looking.gathering']);
});
