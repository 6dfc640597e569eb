import type { SetupForm } from '../../../../engine/contract/setup-form';
import { chanceGroup, configGroup, rulesGroup, startField } from '../../../shared/form';
import { rules } from '../../model/multi/rules';
import { votesFrom } from '../../model/multi/slots';
import type { MultiPaxos } from '../../model/multi/state';
import { boardWith } from '../dialect/board';
import { choiceOf, numberOf, quorumsField, roleFields, title } from '../dialect/form';
import { most } from '../dialect/setup-reader';
import { defaults, mostSlots } from './setup';

export const form: SetupForm = {
  board: boardWith<MultiPaxos>(mostSlots, ({ slots }) => votesFrom(slots, 1)),
  groups: [
    {
      ...{ label: 'paxos.form.group', hint: null, isFolded: false },
      fields: [numberOf(['servers'], { from: 1, to: most.servers, initial: 3 }), startField],
    },
    {
      ...{ label: 'paxos.form.roles', hint: 'paxos.form.roles.hint', isFolded: false },
      fields: roleFields({ ...defaults, proposers: 0 }),
    },
    chanceGroup(defaults),
    configGroup([
      quorumsField,
      choiceOf(['config', 'prepares'], ['once', 'always']),
      numberOf(['config', 'heartbeat'], { from: 1, to: 60_000, initial: 50 }),
    ]),
    rulesGroup('paxos', rules),
  ],
  title: (answers) =>
    Number(answers.proposers) > 0
      ? title(answers)
      : { id: 'paxos.form.multiTitle', values: { servers: Number(answers.servers) } },
};
