import { describe, expect, it } from 'vitest';
import { setup } from 'xstate';
import { recorder } from '../../../engine/kernel/chart-moves';
import { initialContext } from './context';
import { afterChange, asActions, asGuards } from './implementations';
import { start, step } from './step';

const saying = (word) => (turn) => turn.effects.push(word);

/** Its data is the number of meals. */
const eater = setup({
  guards: { isFull: afterChange((meals) => meals >= 2) },
  actions: asActions((context) => ({ context, effects: [] }), {
    eat: (turn) => turn.context++,
    rest: () => {},
    greet: saying('hello'),
    yawn: saying('yawn'),
    snore: saying('snore'),
  }),
}).createMachine({
  id: 'eater',
  context: ({ input }) => initialContext(input.meals),
  initial: 'awake',
  states: {
    awake: {
      entry: 'greet',
      exit: 'yawn',
      initial: 'sitting',
      always: { guard: 'isFull', target: 'asleep' },
      on: { feed: { actions: 'eat' }, rest: { actions: 'rest' } },
      states: { sitting: { on: { rise: 'standing' } }, standing: {} },
    },
    asleep: { entry: 'snore' },
  },
});

const sitting = (meals) => Object.freeze({ value: { awake: 'sitting' }, context: meals });

function movesOf(run) {
  recorder.moves = [];
  try {
    run();
    return recorder.moves.map(({ from, to, event, guard, actions }) => [
      from,
      to,
      event || guard,
      actions.map(({ name }) => name).join(),
    ]);
  } finally {
    recorder.moves = null;
  }
}

describe('a step of a machine', () => {
  it('returns a plain place, and the effects of this event alone', () => {
    const [place, effects] = start(eater, { meals: 1 });
    expect([place, effects]).toStrictEqual([sitting(1), ['hello']]);
    expect(step(eater, place, { type: 'feed' })).toStrictEqual([{ value: 'asleep', context: 2 }, ['yawn', 'snore']]);
  });

  it.each(['unheard', 'rest', 'rise', 'feed'])('returns the same place only for an ignored event: %s', (type) => {
    const place = sitting(0);
    for (const _ of ['from XState', 'remembered'])
      expect(step(eater, place, { type })[0] === place).toBe(type === 'unheard');
  });

  it('asks a guard of `afterChange` only after a change of the data or the state', () => {
    const sleeps = (type) => step(eater, sitting(2), { type })[0].value === 'asleep';
    for (const _ of ['from XState', 'remembered'])
      expect(['unheard', 'rest', 'rise', 'feed'].filter(sleeps)).toEqual(['rise', 'feed']);
  });

  it('records each transition with its own actions, also at the start', () => {
    const fallsAsleep = ['awake.sitting', 'asleep', 'isFull', 'yawn,snore'];
    expect(movesOf(() => start(eater, { meals: 2 }))).toEqual([[null, 'awake.sitting', null, 'greet'], fallsAsleep]);
    expect(movesOf(() => step(eater, sitting(1), { type: 'feed' }))).toEqual([
      ['awake.sitting', 'awake.sitting', 'feed', 'eat'],
      fallsAsleep,
    ]);
  });

  it('starts from the input of each process, also on a remembered route', () => {
    for (const _ of ['from XState', 'remembered']) {
      expect(start(eater, { meals: 0 })).toStrictEqual([sitting(0), ['hello']]);
      expect(start(eater, { meals: 3 })).toStrictEqual([{ value: 'asleep', context: 3 }, ['hello', 'yawn', 'snore']]);
      expect(start(eater, { meals: 1 })).toStrictEqual([sitting(1), ['hello']]);
    }
  });

  it('does not hide an error in the start', () => {
    const isFull = () => {
      throw new Error('broken on purpose');
    };
    expect(() => start(eater.provide({ guards: { isFull } }), { meals: 0 })).toThrow('broken on purpose');
  });
});

describe('a remembered route', () => {
  /** A new machine, which has no routes yet. It counts how often its guard is asked. */
  function doorman() {
    const asked = [];
    const isInvited = (_, { guest }) => {
      asked.push(guest);
      return guest !== 'stranger';
    };
    const machine = setup({
      guards: asGuards({ isInvited }),
      actions: asActions((context) => ({ context, effects: [] }), {
        welcome: (turn, { guest }) => turn.effects.push(`hello ${guest}`),
      }),
    }).createMachine({
      initial: 'shut',
      states: { shut: { on: { 'knock.*': { guard: 'isInvited', target: 'open', actions: 'welcome' } } }, open: {} },
    });
    const shut = { value: 'shut', context: null };
    const knock = (guest, type = 'knock.once') => step(machine, shut, { type, guest });
    // XState asks the guard of a transition that it takes twice, and a route asks it once.
    const isRemembered = (guest) => {
      asked.length = 0;
      knock(guest);
      return asked.length === 1;
    };
    return { shut, knock, isRemembered };
  }

  it('runs the guards and actions with the data of the new event, without XState', () => {
    const { knock, isRemembered } = doorman();
    expect([isRemembered('Ann'), isRemembered('Bob')]).toEqual([false, true]);
    expect(knock('Cem')).toEqual([{ value: 'open', context: null }, ['hello Cem']]);
  });

  it('is kept when a guard gives its other answer', () => {
    const { shut, knock, isRemembered } = doorman();
    knock('Ann');
    expect([knock('stranger')[0] === shut, knock('stranger')[0] === shut]).toEqual([true, true]);
    expect(isRemembered('Bob')).toBe(true);
  });

  it('is not used while a view records the moves', () => {
    const { knock } = doorman();
    knock('Ann');
    expect(movesOf(() => knock('Bob'))).toEqual([['shut', 'open', 'knock.*', 'welcome']]);
  });

  it('is forgotten after thousands of other types of event', () => {
    const { knock, isRemembered } = doorman();
    knock('Ann');
    for (let i = 0; i < 5000; i++) knock('stranger', `knock.${i}`);
    expect(isRemembered('Bob')).toBe(false);
  });
});
