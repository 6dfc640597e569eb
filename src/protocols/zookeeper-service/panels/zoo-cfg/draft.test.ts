import { expect, it } from 'vitest';
import { type Memory, noMemory } from '../../../../state/page/memory';
import { draftIn } from './draft';

it('a draft survives a reload, and belongs to its cluster once it has started one', () => {
  const stored = new Map<string, string>();
  const memory: Memory = { read: (key) => stored.get(key) ?? null, write: (key, value) => void stored.set(key, value) };
  const afterReload = () => ['three', 'five'].map(draftIn(memory).textFor);
  draftIn(memory).save('typed');
  expect(afterReload()).toEqual(['typed', 'typed']);
  draftIn(memory).save('typed', 'five');
  expect(afterReload()).toEqual(['three', 'typed']);
  const older = draftIn(memory);
  older.save('older');
  draftIn(memory).save('newer');
  expect(older.textFor('three')).toBe('newer');
  draftIn(memory).save('');
  expect(afterReload()).toEqual(['three', 'five']);
});

it('a draft lasts for the visit if storage is blocked', () => {
  const draft = draftIn(noMemory);
  expect(draft.save('typed')).toBe(false);
  expect(draft.textFor('three')).toBe('typed');
});
