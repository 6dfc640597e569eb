import { describe, expect, it } from 'vitest';
import { answersText, choicesIn } from './lesson-answers';

const stop = (id, kind) => ({ id, kind, texts: { en: { choices: [[], []] } } });
const stops = [stop('a', 'predict'), stop('b', 'break'), stop('c', 'try'), stop('d', 'predict'), stop('e', 'try')];

describe('the stored answers of a lesson', () => {
  const text = answersText({ stops }, { 0: 1, 1: 1, 2: undefined, 3: 'shown' });

  it('have its predictions and passed tasks', () => {
    expect(text).toBe('{"a":1,"c":null,"d":"shown"}');
    expect(choicesIn({ stops }, text)).toStrictEqual({ 0: 1, 2: undefined, 3: 'shown' });
  });

  it('stay with their stops when the lesson gains one', () =>
    expect(choicesIn({ stops: [stop('new', 'predict'), ...stops] }, text)).toStrictEqual({
      1: 1,
      3: undefined,
      4: 'shown',
    }));

  it('use positions for a lecture without ids', () => {
    const lecture = { stops: stops.map((each) => ({ ...each, id: null })) };
    expect(choicesIn(lecture, answersText(lecture, { 3: 0 }))).toEqual({ 3: 0 });
  });

  it.each([null, '{', '[[]]', '{"a":2,"b":"shown","c":0,"d":null,"gone":0}'])('are empty for %s', (stored) =>
    expect(choicesIn({ stops }, stored)).toStrictEqual({}),
  );
});
