import type { SetupForm } from '../../../../engine/contract/setup-form';
import { configGroup, rulesGroup } from '../../../shared/form';
import { rules } from '../../model/fast/rules';
import { board } from '../dialect/board';
import { configFields, groupsWith, quorumsOf, title } from '../dialect/form';
import { defaults, settings } from './dialect';

export const form: SetupForm = {
  board,
  groups: [
    ...groupsWith(defaults),
    configGroup([quorumsOf(['majority', 'equal', 'small'], 'quorums'), ...configFields(settings)]),
    rulesGroup('paxos', rules),
  ],
  title,
};
