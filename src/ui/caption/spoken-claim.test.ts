import { expect, it } from 'vitest';
import { speechDelay } from './spoken-claim';

const spoken = { text: 'S5 leads.', reason: '', isPlaying: true, undoable: [], untilMs: 1000 };

it.each([
  ['the same claim is not repeated', {}, null],
  ['a new claim waits for the last one', { text: 'S1 follows.' }, 600],
  ['the result of an act does not wait', { text: 'S5 dies.', undoable: [{}] }, 0],
  ['a step does not wait', { text: 'S1 follows.', isPlaying: false }, 0],
  ['a pause adds the reason', { reason: 'It has the largest id.', isPlaying: false }, 0],
])('%s', (_, change, delay) => {
  expect(speechDelay(spoken, { ...spoken, ...change }, 400)).toBe(delay);
});
