import { expect, it, vi } from 'vitest';
import { createTranslator } from '../engine/i18n/translator';
import { createPartLoader } from './create-part-loader';

const gossip = (parts) => ({ name: 'gossip', protocols: ['push', 'pull'], parts });

it('loads a part only on demand, and then has it for each protocol of its package', async () => {
  const [exams, listener] = [vi.fn(async () => ({ exams: [] })), vi.fn()];
  const { has, load, peek, subscribe } = createPartLoader([gossip({ exams })]);
  subscribe(listener);
  expect([has('exams', 'push'), has('inside', 'push'), has('exams', 'other')]).toEqual([true, false, false]);
  expect([peek('exams', 'push'), await load('inside', 'push')]).toEqual([null, null]);
  expect(exams).not.toHaveBeenCalled();
  expect([await load('exams', 'push'), peek('exams', 'pull')]).toEqual([{ exams: [] }, { exams: [] }]);
  expect(listener).toHaveBeenCalledOnce();
});

it('adds the texts of a part once, and waits for them', async () => {
  const english = vi.fn(async () => ({ hello: ['Hello'] }));
  const part = { texts: () => ({ './words/en.json': english }), catalogueOf: () => 'gossip-algorithm' };
  const { load } = createPartLoader([gossip({ algorithms: async () => part })]);
  await Promise.all([load('algorithms', 'push', 'en'), load('algorithms', 'pull', 'en')]);
  expect(createTranslator('en')('gossip-algorithm.hello')).toBe('Hello');
  expect(english).toHaveBeenCalledOnce();
});

it('tries again after a failed download', async () => {
  const exams = vi.fn().mockRejectedValueOnce(new Error('offline')).mockResolvedValue({ exams: [] });
  const { load } = createPartLoader([gossip({ exams })]);
  await expect(load('exams', 'push')).rejects.toThrow('offline');
  expect(await load('exams', 'push')).toEqual({ exams: [] });
});

it('borrows only a missing part, together with its package', async () => {
  const parts = { exams: async () => ({ exams: 'other' }), terminal: async () => ({ terminal: 'other' }) };
  const service = { name: 'service', protocols: ['clients'], replaces: { protocol: 'push' }, parts };
  const loadPackages = vi.fn();
  const { load } = createPartLoader([service, gossip({ exams: async () => ({ exams: 'own' }) })], loadPackages);
  expect(await load('exams', 'push', 'en')).toEqual({ exams: 'own' });
  expect(await load('terminal', 'push', 'en')).toEqual({ terminal: 'other' });
  expect(loadPackages.mock.calls).toEqual([['en', ['clients']]]);
});
