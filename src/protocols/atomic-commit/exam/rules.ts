import type { WritableRule } from '../../../engine/contract/exam';
import * as written from '../model/written';
import * as cases from './cases';

export const twoPhaseRules: readonly WritableRule[] = [
  {
    ...written.decide,
    drawCase: cases.decide,
    inputs: { yes: 'number', no: 'number', participants: 'number', timedOut: 'boolean' },
    returns: "'commit' | 'abort' | 'wait'",
    body: ["if (yes === participants) return 'commit';", "if (no > 0 || timedOut) return 'abort';", "return 'wait';"],
  },
  {
    ...written.inDoubt,
    drawCase: cases.inDoubt,
    inputs: { attempts: 'number', restarted: 'boolean' },
    returns: "'commit' | 'abort' | 'ask'",
    body: ["return 'ask';"],
  },
];

export const threePhaseRules: readonly WritableRule[] = [
  {
    ...written.terminate,
    drawCase: cases.terminate,
    inputs: { states: "('uncertain' | 'precommitted' | 'committed' | 'aborted')[]", participants: 'number' },
    returns: "'commit' | 'abort' | 'precommit'",
    body: [
      "if (states.includes('aborted')) return 'abort';",
      "if (states.includes('committed')) return 'commit';",
      "return states.includes('precommitted') ? 'precommit' : 'abort';",
    ],
  },
];
