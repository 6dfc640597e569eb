import { expect, it } from 'vitest';
import type { Question } from '../../../engine/contract/describe';
import { aboutThis } from './run-questions';

const plain = (text: string) => ({ id: 'story.plain', values: { text } });
const best: Question = { kind: 'any', about: { type: 'whole' }, asked: plain('Why is there no leader?') };

it.each(['why', 'Why not?', '为什么？'])('takes "%s" for a question about this moment', (query) => {
  expect(aboutThis(query, [], () => best)).toEqual([best]);
});
