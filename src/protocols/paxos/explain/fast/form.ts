import type { SetupForm } from '../../../../engine/contract/setup-form';
import { configGroup, rulesGroup } from '../../../shared/form';
import { rules } from '../../model/fast/rules';
import { board } from '../dialect/board';
import { choiceOf, groupsWith, numberOf, patienceField, timeoutField, title } from '../dialect/form';
import { defaults, mostFast } from './dialect';

export const form: SetupForm = {
  board,
  groups: [
    ...groupsWith(defaults),
    configGroup([
      choiceOf(['quorums'], ['majority', 'equal', 'small']),
      choiceOf(['config', 'recovery'], ['coordinated', 'uncoordinated', 'restart']),
      numberOf(['config', 'fast'], { from: 1, to: mostFast, initial: 1 }),
      patienceField,
      timeoutField,
    ]),
    rulesGroup('paxos', rules),
  ],
  title,
};
