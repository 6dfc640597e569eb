import { type Exam, examOf } from '../../../engine/contract/exam';
import { trial } from '../../shared/exam';
import { threePhase, twoPhase } from '../check';
import { threePhaseDrills, twoPhaseDrills } from './drills';
import known from './known-cases.json' with { type: 'json' };
import { threePhaseRules, twoPhaseRules } from './rules';
import english from './texts/en.json' with { type: 'json' };
import chinese from './texts/zh-CN.json' with { type: 'json' };

const texts = { en: english, 'zh-CN': chinese };

export const exams: readonly Exam[] = [
  examOf({
    model: twoPhase,
    rules: twoPhaseRules,
    texts,
    known,
    drills: twoPhaseDrills,
    searches: {
      ...trial(twoPhase, 'commit-needs-all-yes'),
      'crash-and-restart': { bounds: { crashes: 1, restarts: 1 } },
    },
  }),
  examOf({
    model: threePhase,
    rules: threePhaseRules,
    texts,
    known,
    drills: threePhaseDrills,
    searches: {
      ...trial(threePhase, 'backup-precommits-first'),
    },
  }),
];
