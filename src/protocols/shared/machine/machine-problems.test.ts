import { describe, expect, it } from 'vitest';
import { raise, setup } from 'xstate';
import { asActions } from './implementations';
import { start } from './step';

const actions = {
  ...asActions((context) => ({ context, effects: [] }), { rest: () => {} }),
  shout: raise({ type: 'go' }),
};

const machineWith = (inner) =>
  setup({ actions, guards: { isTired: () => true } }).createMachine({
    initial: 'outer',
    states: { outer: { initial: 'other', states: { inner, other: {} } } },
  });

describe('a machine', () => {
  it.each([
    ['onDone is not supported', { onDone: 'other' }],
    ['invoke is not supported', { invoke: { src: 'child' } }],
    ['after is not supported', { after: { 100: 'other' } }],
    ...['final', 'parallel', 'history'].map((type) => [`a ${type} state is not supported`, { type }]),
    ['an initial transition is not supported', { initial: { target: 'a', actions: 'rest' }, states: { a: {} } }],
    ...[() => null, { type: 'rest' }].map((entry) => ['an inline action is not supported', { entry }]),
    ['an inline guard is not supported', { always: { guard: () => true, target: 'other' } }],
    ['there is no action rset', { exit: 'rset' }],
    ['there is no action toString', { on: { go: [{ target: 'other' }, { actions: ['rest', 'toString'] }] } }],
    ['the action shout does not come from asActions', { entry: 'shout' }],
    ['there is no guard isTried', { on: { go: { guard: 'isTried' } } }],
  ])('is refused because %s', (problem, state) =>
    expect(() => start(machineWith(state), {})).toThrow(`outer.inner: ${problem}`),
  );
});
