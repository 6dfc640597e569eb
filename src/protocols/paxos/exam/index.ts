import { type Exam, examOf } from '../../../engine/contract/exam';
import { trial } from '../../shared/exam';
import { basicModel } from '../check/basic';
import type { Paxos } from '../model/state';
import { drills } from './drills';
import known from './known-cases.json' with { type: 'json' };
import { rules } from './rules';
import english from './texts/en.json' with { type: 'json' };
import chinese from './texts/zh-CN.json' with { type: 'json' };

const texts = { en: english, 'zh-CN': chinese };

export const exams: readonly Exam[] = [
  examOf<Paxos>({
    model: basicModel,
    rules,
    texts,
    known,
    drills,
    searches: {
      'y-is-chosen': {
        fields: {
          disks: {
            A1: { promised: 1, accepted: { ballot: 1, value: 'x' } },
            A2: { promised: 2, accepted: { ballot: 2, value: 'y' } },
            A3: { promised: 2, accepted: { ballot: 2, value: 'y' } },
          },
        },
        requests: ({ config }) =>
          config.proposers.slice(0, 1).map((to) => ({ to, request: { type: 'propose', value: 'z' } })),
        bounds: { growth: { ballots: 1 } },
      },
      'x-is-chosen-of-five': {
        fields: {
          acceptors: 5,
          disks: {
            A1: { promised: 1, accepted: { ballot: 1, value: 'y' } },
            A2: { promised: 1, accepted: { ballot: 1, value: 'y' } },
            A3: { promised: 2, accepted: { ballot: 2, value: 'x' } },
            A4: { promised: 2, accepted: { ballot: 2, value: 'x' } },
            A5: { promised: 2, accepted: { ballot: 2, value: 'x' } },
          },
        },
        requests: ({ config }) =>
          config.proposers.slice(0, 1).map((to) => ({ to, request: { type: 'propose', value: 'z' } })),
        bounds: { detours: 1, growth: { ballots: 1 } },
      },
      'with-learner': { fields: { learners: 1 }, bounds: { detours: 2 } },
      ...trial(basicModel, 'keeps-promise'),
      ...trial(basicModel, 'accepting-promises'),
    },
  }),
];
