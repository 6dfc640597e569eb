import { describe, expect, it } from 'vitest';
import { instant, stepIndex } from '../kernel/ids';
import { emptyVector, toArray, vectorOf } from '../kernel/vector';
import type { Scene, Telling } from '../story/telling';
import { withNotes } from './notes';

const scene = (step: number, text: string): Scene => ({
  ...{ step: stepIndex(step), at: instant(step * 10) },
  claim: {
    ...{
      because: null,
      chapter: null,
      weight: 1,
      tone: 'plain',
      about: [],
      next: null,
      contest: null,
      isKey: false,
      terms: [],
    },
    says: { id: 'story.plain', values: { text } },
  },
});
const telling: Telling = {
  ...{ lanes: [], cuts: emptyVector(), periods: emptyVector(), flights: emptyVector(), beats: emptyVector() },
  scenes: vectorOf([scene(0, 'a'), scene(5, 'b'), scene(9, 'c')]),
};
const saidWith = (step: number, text: string) =>
  toArray(withNotes(telling, [{ at: instant(step * 10), step: stepIndex(step), text }]).scenes).map(
    ({ step, claim: { says, because } }) => [step, says.values.text, because?.values.text ?? null],
  );

describe('the notes of a scenario', () => {
  it('replace a claim that begins at the same step', () =>
    expect(saidWith(5, 'Look. It is late.')).toEqual([
      [0, 'a', null],
      [5, 'Look.', 'It is late.'],
      [9, 'c', null],
    ]));

  it('follow a claim that began before', () =>
    expect(saidWith(7, 'Only one sentence')).toEqual([
      [0, 'a', null],
      [5, 'b', null],
      [7, 'Only one sentence', null],
      [9, 'c', null],
    ]));

  it('replace the chapters of the story up to the last note, if one of them has a title', () => {
    const title = { id: 'story.plain', values: { text: 'generated' } };
    const next = { asks: title, commands: [] };
    const scenes = vectorOf(
      toArray(telling.scenes).map((each) => ({ ...each, claim: { ...each.claim, chapter: title, next } })),
    );
    const notes = ['[Own] First.', 'Second.'].map((text, i) => ({ at: instant(i * 70), step: stepIndex(i * 7), text }));
    const told = toArray(withNotes({ ...telling, scenes }, notes).scenes);
    expect(told.map(({ claim }) => [claim.says.values.text, claim.chapter?.values.text])).toEqual([
      ['First.', 'Own'],
      ['b', undefined],
      ['Second.', undefined],
      ['c', 'generated'],
    ]);
    expect(told.map(({ claim }) => claim.next)).toEqual([null, next, next, next]);
  });

  it('split Chinese sentences too, but not numbers', () => {
    expect(saidWith(5, '都投了 S4。它赢了。')[1]).toEqual([5, '都投了 S4。', '它赢了。']);
    expect(saidWith(5, 'Write 2.3 is on disk.')[1]).toEqual([5, 'Write 2.3 is on disk.', null]);
  });
});
