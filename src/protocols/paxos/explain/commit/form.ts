import type { SetupForm } from '../../../../engine/contract/setup-form';
import { chanceGroup, configGroup, numberField, rulesGroup, startField } from '../../../shared/form';
import { rules } from '../../model/commit/rules';
import { configFields, numberOf, quorumsField } from '../dialect/form';
import { defaults, most, settings } from './setup';

export const form: SetupForm = {
  groups: [
    {
      ...{ label: 'paxos.form.group', hint: null, isFolded: false },
      fields: [
        numberOf('participants', { from: 1, to: most.participants, initial: defaults.participants }),
        numberField(
          ['acceptors'],
          { label: 'paxos.form.acceptors', hint: 'paxos.form.oneAcceptor' },
          { from: 1, to: most.acceptors, initial: defaults.acceptors },
        ),
        startField,
      ],
    },
    chanceGroup(defaults),
    configGroup([quorumsField, ...configFields(settings)]),
    rulesGroup('paxos', rules),
  ],
  title: ({ participants = '' }) => ({ id: 'paxos.form.commitTitle', values: { participants: Number(participants) } }),
};
