import { describe, expect, it } from 'vitest';
import { claim } from '../../protocols/shared/story';
import type { Claim } from '../contract/story';
import type { StepIndex } from '../kernel/ids';
import { silence, speak } from './speech';

/** What the page says when these claims are true, step by step. */
const saidIn = (...moments: readonly (readonly Claim[])[]): readonly (string | undefined)[] => {
  let speech = silence;
  return moments.map((claims, step) => {
    speech = speak(speech, claims, step as StepIndex);
    return speech.said?.says.id;
  });
};

const event = (id: string, step: number): Claim => ({ ...claim(id, { id, values: {} }, 3), step: step as StepIndex });
const situation = (id: string, weight = 3): Claim => claim(id, { id, values: {} }, weight);

describe('what the page says', () => {
  it('is the newest of the heaviest claims', () => {
    const [starts, votes, broken] = [event('starts', 0), situation('votes'), situation('broken', 10)];
    expect(saidIn([starts], [starts, votes], [broken, starts, votes])).toEqual(['starts', 'votes', 'broken']);
  });

  it('is never an old event again', () => {
    const [starts, sends, writes] = [event('starts', 0), event('sends', 1), situation('writes')];
    expect(saidIn([starts], [sends, starts], [starts], [starts, writes])).toEqual([
      ...['starts', 'sends', 'sends', 'writes'],
    ]);
  });

  it('does not stay at a situation that is over', () => {
    const [starts, votes] = [event('starts', 0), situation('votes')];
    expect(saidIn([starts], [starts, votes], [starts])).toEqual(['starts', 'votes', 'starts']);
  });

  it('prefers a lighter claim to an event that it has told', () => {
    const [dies, stuck, vacant] = [event('dies', 0), situation('stuck'), situation('vacant', 0)];
    expect(saidIn([dies, vacant], [dies, stuck, vacant], [dies, vacant])).toEqual(['dies', 'stuck', 'vacant']);
  });

  it('is an event again if it happens again', () => {
    const votes = situation('votes');
    expect(saidIn([event('dies', 0)], [event('dies', 0), votes], [event('dies', 2), votes])).toEqual([
      ...['dies', 'votes', 'dies'],
    ]);
  });
});
