import type { FieldGroup, FormField, SetupForm } from '../../../../kernel/setup-form';
import { chanceGroup, choiceField, configGroup, numberField, rulesGroup, startField } from '../../../shared/form';
import { rules } from '../../model/rules';
import { defaults, most, quorumNames } from './setup-reader';

/** How many processes have each role. */
export const roleFields = (initial: typeof defaults): readonly FormField[] =>
  (['proposers', 'acceptors', 'learners'] as const).map((key) =>
    numberField(
      [key],
      { label: `paxos.form.${key}`, hint: null },
      { from: key === 'learners' ? 0 : Math.min(1, initial[key]), to: most[key], initial: initial[key] },
    ),
  );

/** The first groups of all variants for one value. */
export const groupsWith = (initial: typeof defaults): readonly FieldGroup[] => [
  {
    ...{ label: 'paxos.form.group', hint: null, isFolded: false },
    fields: [...roleFields(initial), startField],
  },
  chanceGroup(initial),
];

const quorumChoice = (word: string) => ({ word, label: `paxos.form.sizes.${word}` });
export const quorumsField = choiceField(['quorums'], { label: 'paxos.form.quorums', hint: null }, [
  quorumChoice(quorumNames[0]),
  ...quorumNames.slice(1).map(quorumChoice),
]);

export const patienceField = choiceField(['config', 'patience'], { label: 'paxos.form.patience', hint: null }, [
  { word: 'random', label: 'paxos.form.patience.random' },
  { word: 'none', label: 'paxos.form.patience.none' },
]);
export const timeoutField = numberField(
  ['config', 'timeout'],
  { label: 'paxos.form.timeout', hint: null },
  { from: 1, to: 600_000, initial: defaults.timeout },
);
export const title: SetupForm['title'] = ({ acceptors = '' }) => ({
  ...{ id: 'paxos.form.title', values: { acceptors: Number(acceptors) } },
});

export const form: SetupForm = {
  groups: [
    ...groupsWith(defaults),
    configGroup([
      quorumsField,
      patienceField,
      choiceField(['config', 'main'], { label: 'paxos.form.main', hint: null }, [
        { word: 'none', label: 'paxos.form.main.none' },
        { word: 'P1', label: 'paxos.form.main.P1' },
      ]),
      choiceField(['config', 'ahead'], { label: 'paxos.form.ahead', hint: null }, [
        { word: 'off', label: 'paxos.form.ahead.off' },
        { word: 'on', label: 'paxos.form.ahead.on' },
      ]),
      numberField(
        ['config', 'told'],
        { label: 'paxos.form.told', hint: null },
        { from: 0, to: most.servers, initial: 1 },
      ),
      timeoutField,
    ]),
    rulesGroup('paxos', rules),
  ],
  title,
};
