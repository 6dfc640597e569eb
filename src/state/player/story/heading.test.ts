import { expect, it } from 'vitest';
import { sourceOf } from '../source-fixture';
import { headingIn } from './heading';

it('names a run after the question that it answers', () => {
  const named = sourceOf('a', '---\ntitle: {en: "A crash"}\nquestion: {en: "What if it crashes?"}\n---\n');
  expect(headingIn(named, 'en').title).toBe('What if it crashes?');
  expect(headingIn(sourceOf('a', '---\ntitle: {en: "A crash"}\n---\n'), 'zh-CN').title).toBe('A crash');
});
