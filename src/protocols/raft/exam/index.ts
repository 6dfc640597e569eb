import { type Exam, examOf } from '../../../engine/contract/exam';
import { processId } from '../../../engine/kernel/ids';
import { trial } from '../../shared/exam';
import { model } from '../check';
import type { Raft } from '../model/state';
import { drills } from './drills';
import known from './known-cases.json' with { type: 'json' };
import { rules } from './rules';
import english from './texts/en.json' with { type: 'json' };
import chinese from './texts/zh-CN.json' with { type: 'json' };

const texts = { en: english, 'zh-CN': chinese };

export const exams: readonly Exam[] = [
  examOf<Raft>({
    model,
    rules,
    texts,
    known,
    drills,
    searches: {
      ...trial(model, 'one-vote-a-term'),
      ...trial(model, 'previous-entry-matches'),
      'heartbeat-on-fork': {
        fields: {
          disks: {
            S1: { votedFor: 'S1', log: [1] },
            S2: { votedFor: 'S2', log: [2] },
            S3: { term: 2, votedFor: 'S2' },
          },
        },
        requests: () => [],
        bounds: { losses: 1, detours: 0, growth: { terms: 1, heartbeats: 1 } },
      },
      'write-then-election': { isSettled: true, bounds: { cuts: 1, detours: 1, growth: { terms: 1, heartbeats: 0 } } },
      ...trial(model, 'commit-what-was-sent'),
      'long-old-log': {
        fields: {
          disks: { S1: { votedFor: 'S1', log: [1, 1, 1] }, S2: { votedFor: 'S1', log: [1] }, S3: { log: [1] } },
        },
        requests: () => [],
        bounds: { detours: 1, growth: { terms: 2, heartbeats: 0 } },
      },
      ...trial(model, 'cuts-only-conflicts'),
      ...trial(model, 'commits-own-term'),
      'late-copy': {
        isSettled: true,
        requests: () => [
          { to: null, request: { type: 'set', key: 'x', value: '1' } },
          { to: null, request: { type: 'set', key: 'x', value: '2' } },
        ],
        opening: ['settled', { type: 'crash', process: processId(3) }],
        bounds: { copies: 1, restarts: 1, detours: 1, growth: { terms: 1, heartbeats: 0 } },
      },
      ...trial(model, 'match-what-was-sent'),
    },
  }),
];
