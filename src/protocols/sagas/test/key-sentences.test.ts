import { expect, it } from 'vitest';
import { saidIn } from '../../shared/test/said';
import { linesIn, overlongLines, playFrom } from '../../shared/test/scripted-play';
import { story } from '../explain/story';
import { checkPlay } from './check-play';

function linesOf(pattern, commands) {
  const { trace } = saidIn(`protocol: ${pattern}`, `run settled; ${commands}; run settled`.replaceAll('; ', '\n'));
  const play = playFrom(trace, story);
  expect([...checkPlay(play), ...overlongLines(play)]).toEqual([]);
  return linesIn(play).slice(1);
}

const deductions = ['S deducts 1, and commits.', 'A deducts 30, and commits.'];

it.each([
  ['saga', [...deductions, 'Order 1 is completed.']],
  [
    'tcc',
    [
      'O asks both services to freeze their parts.',
      'Both froze their parts, so O confirms order 1.',
      'Order 1 is completed.',
    ],
  ],
  ['outbox', ['O commits order 1 together with its messages.', ...deductions, 'The outbox of O is empty.']],
])('%s plays an order in a few lines', (pattern, lines) => {
  expect(linesOf(pattern, 'O order 1')).toEqual(['A client orders one item from O.', ...lines]);
});

it('a saga says why it cancels, and what it gives back', () => {
  expect(linesOf('saga', 'O order 4').slice(2)).toEqual([
    'A cannot give 120: it has only 100.',
    'A service said No, so O cancels order 1.',
    'S compensates: a new transaction adds 4 back.',
    'Order 1 is cancelled.',
  ]);
});

it.each([
  ['tcc', 'isolate A; O order 1; run cancelling; heal', 'An answer did not come in time, so O cancels order 1.'],
  ['saga', 'O order 1; run applied; crash O; start O', 'O restarted halfway, so it cancels order 1.'],
  ['saga', 'O order 1; run applied; O order 1', 'O was busy, so it rejected another order.'],
  ['outbox', 'O order 4', 'A cannot refuse: it deducts 120, and has -20.'],
  ['outbox', 'O order 1; run applied; crash O; start O', 'O restarts. O retries the deduction.'],
  ['outbox', 'O order 1; run applied; crash O; start O', 'The deduction arrives again, but counts only once.'],
])('%s, after "%s", says: %s', (pattern, commands, line) => {
  expect(linesOf(pattern, commands)).toContain(line);
});
