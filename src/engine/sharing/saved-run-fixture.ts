import type { SavedBranch, SavedRun } from './saved-run';

export const runOf = (steps: number): SavedRun => ({
  format: 'ensemble-run',
  version: 2,
  revision: 2,
  engine: '0.1.0',
  protocol: 'zookeeper',
  origin: { type: 'shipped', id: 'main-job', checksum: '12345678' },
  branches: [{ id: 0, name: '', parent: null, fork: 0, acts: [[3, 0, 1, 2]], steps, fingerprint: '00000000' }],
  branch: 0,
  step: 1,
  later: 0,
  view: {},
});

export const withBranch = (changes: Partial<SavedBranch>): SavedRun => ({
  ...runOf(10),
  branches: runOf(10).branches.map((branch) => ({ ...branch, ...changes })),
});
