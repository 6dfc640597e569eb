import type { FieldGroup, FormField, SetupForm } from '../../../../engine/contract/setup-form';
import { chanceGroup, choiceField, configGroup, numberField, rulesGroup, startField } from '../../../shared/form';
import { rules } from '../../model/rules';
import { board } from './board';
import { defaults, most, quorumNames } from './setup-reader';

type Path = readonly [string] | readonly ['config', string];
/** The last key of a field names its label. */
const labelOf = (path: Path) => ({ label: `paxos.form.${path.at(-1)}`, hint: null });

export const numberOf = (path: Path, range: Parameters<typeof numberField>[2]): FormField =>
  numberField(path, labelOf(path), range);

/** The labels of the choices are below that of the field, unless `labels` names another key. */
export function choiceOf(
  path: Path,
  [first, ...others]: readonly [string, ...string[]],
  labels = path.at(-1),
): FormField {
  const choice = (word: string) => ({ word, label: `paxos.form.${labels}.${word}` });
  return choiceField(path, labelOf(path), [choice(first), ...others.map(choice)]);
}

/** How many processes have each role. */
export const roleFields = (initial: typeof defaults): readonly FormField[] =>
  (['proposers', 'acceptors', 'learners'] as const).map((key) =>
    numberOf([key], { from: key === 'learners' ? 0 : Math.min(1, initial[key]), to: most[key], initial: initial[key] }),
  );

/** The first groups of all variants for one value. */
export const groupsWith = (initial: typeof defaults): readonly FieldGroup[] => [
  {
    ...{ label: 'paxos.form.group', hint: null, isFolded: false },
    fields: [...roleFields(initial), startField],
  },
  chanceGroup(initial),
];

export const quorumsField = choiceOf(['quorums'], quorumNames, 'sizes');

export const patienceField = choiceOf(['config', 'patience'], ['random', 'none']);
export const timeoutField = numberOf(['config', 'timeout'], { from: 1, to: 600_000, initial: defaults.timeout });
export const title: SetupForm['title'] = ({ acceptors = '' }) => ({
  ...{ id: 'paxos.form.title', values: { acceptors: Number(acceptors) } },
});

export const form: SetupForm = {
  board,
  groups: [
    ...groupsWith(defaults),
    configGroup([
      quorumsField,
      patienceField,
      choiceOf(['config', 'main'], ['none', 'P1']),
      choiceOf(['config', 'ahead'], ['off', 'on']),
      numberOf(['config', 'told'], { from: 0, to: most.servers, initial: 1 }),
      timeoutField,
    ]),
    rulesGroup('paxos', rules),
  ],
  title,
};
