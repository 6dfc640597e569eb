import { describe, expect, it } from 'vitest';
import { chartOf } from './machine';

const chartWith = (inner, root = {}) =>
  chartOf({
    definition: { initial: 'outer', states: { outer: { initial: 'inner', states: { inner, other: {} } } }, ...root },
    actions: { rest: (knows) => [knows, []] },
    guards: { isTired: () => true },
    first: () => null,
  });

describe('a chart', () => {
  it.each([
    ['onDone is not supported', { onDone: 'other' }],
    ['invoke is not supported', { invoke: { src: 'child' } }],
    ['after is not supported', { after: { 100: 'other' } }],
    ...['final', 'parallel', 'history'].map((type) => ['type is not supported', { type }]),
    ['cond is not supported', { on: { go: { cond: 'isTired', target: 'other' } } }],
    ['xstate.done.state.outer is not supported', { on: { 'xstate.done.state.outer': 'other' } }],
    ['a list of targets is not supported', { always: { target: ['other'] } }],
    ['an initial transition is not supported', { initial: { target: 'a', actions: 'rest' }, states: { a: {} } }],
    ...[() => null, { type: 'rest' }].map((entry) => ['an inline action is not supported', { entry }]),
    ['an inline guard is not supported', { always: { guard: () => true, target: 'other' } }],
    ['there is no action rset', { exit: 'rset' }],
    ['there is no action toString', { on: { go: [{ target: 'other' }, { actions: ['rest', 'toString'] }] } }],
    ['there is no guard isTried', { on: { go: { guard: 'isTried' } } }],
  ])('is refused because %s', (problem, state) => expect(() => chartWith(state)).toThrow(`outer.inner: ${problem}`));

  it('is refused if it enters its root again', () =>
    expect(() => chartWith({}, { on: { go: { target: '.outer', reenter: true } } })).toThrow('root: reenter'));
});
