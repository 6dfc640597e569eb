import type { Answers } from '../../../../engine/contract/answers';
import type { Raft } from '../../model/state';
import { ask } from './ask';
import { impossible } from './impossible';
import { origin } from './origin';

export const answers: Answers<Raft> = {
  ask,
  noFacts: { canWin: [], keptThrough: 0, afterRestart: [] },
  impossible,
  origin,
  refusals: ['raft.scenario.termFalls', 'raft.scenario.termOfLog', 'raft.scenario.hole', 'rows.oneCommand'],
};
