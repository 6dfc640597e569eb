import { type Exam, examOf } from '../../../engine/contract/exam';
import { trial } from '../../shared/exam';
import { model } from '../check';
import { drills } from './drills';
import known from './known-cases.json' with { type: 'json' };
import { rules } from './rules';
import english from './texts/en.json' with { type: 'json' };
import chinese from './texts/zh-CN.json' with { type: 'json' };

const texts = { en: english, 'zh-CN': chinese };

export const exams: readonly Exam[] = [
  examOf({
    model,
    rules,
    texts,
    known,
    drills,
    searches: {
      ...trial(model, 'most-recent-leads'),
      ...trial(model, 'majority-commits'),
    },
  }),
];
