import { expect, it } from 'vitest';
import { canAnswer } from './can-answer';

it.each([
  ['why is 1.2 not committed?', 'Write 2.1 is committed. A crash cannot undo it.', false],
  ['why is 1.2 not committed?', 'S5 cannot commit write 1.2.', true],
  ['why is 1.2 not committed?', 'S5 cannot commit.', true],
  ['why can S3 not lead?', 'S1 cannot lead.', false],
  ['why can S5 not lead?', 'S5 leads.', false],
])('%s %s', (query, sentence, can) => {
  expect(canAnswer(query, sentence, true)).toBe(can);
});
