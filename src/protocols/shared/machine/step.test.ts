import { describe, expect, it } from 'vitest';
import { setup } from 'xstate';
import { recorder } from '../../../engine/kernel/chart-moves';
import { initialContext } from './context';
import { afterChange, asActions } from './implementations';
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
    expect(step(eater, place, { type })[0] === place).toBe(type === 'unheard');
  });

  it('asks a guard of `afterChange` only after a change of the data or the state', () => {
    const sleeps = (type) => step(eater, sitting(2), { type })[0].value === 'asleep';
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

  it('does not hide an error in the start', () => {
    const isFull = () => {
      throw new Error('broken on purpose');
    };
    expect(() => start(eater.provide({ guards: { isFull } }), { meals: 0 })).toThrow('broken on purpose');
  });
});
