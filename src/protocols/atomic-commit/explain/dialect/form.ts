import type { FormField, SetupForm } from '../../../../engine/contract/setup-form';
import type { Protocol } from '../../../../engine/kernel/protocol';
import { chanceGroup, configGroup, numberField, rulesGroup, settingFields, startField } from '../../../shared/form';
import { openingBalance } from '../../model/account';
import { threePhaseCommit, twoPhaseCommit } from '../../model/protocol';
import type { AtomicCommit, Variant } from '../../model/state';
import { twoPhaseVariants } from '../../model/variants';
import { board } from './board';
import { defaults, largestBalance, maxParticipants, settings, variantSetting } from './setup-reader';

const words = (key: string, hint: string | null = null) => ({
  label: `atomic-commit.scenario.form.${key}`,
  hint: hint === null ? null : `atomic-commit.scenario.form.${hint}`,
});
const hinted = (key: string) => ({ label: null, hint: `atomic-commit.scenario.form.config.${key}` });

const choiceLabel = (key: string, word: string): string => `atomic-commit.scenario.form.${key}.${word}`;

const accountsField: FormField = {
  ...{ kind: 'numbers', path: ['accounts'], ...words('accounts', 'accountsHint') },
  ...{ initial: String(openingBalance), limits: { from: 0, to: largestBalance, isWhole: true } },
};

const { cooperation, heuristic, recovery, terminationTimeout, ...voting } = settings;

const cooperationBox = settingFields({ cooperation }, hinted).map(
  ({ path, label, hint, initial }): FormField => ({ kind: 'switch', path, label, hint, initial, source: null }),
);

/** The setup form of a protocol. `config` lists the parameters that the protocol uses. */
const formOf = (
  { rules }: Protocol<AtomicCommit>,
  { variants, config }: { readonly variants: readonly Variant[]; readonly config: readonly FormField[] },
): SetupForm => ({
  board,
  groups: [
    {
      label: 'atomic-commit.scenario.form.members',
      hint: null,
      isFolded: false,
      fields: [
        ...settingFields({ variant: variantSetting(variants) }, words, choiceLabel),
        numberField(['participants'], words('participants'), {
          ...{ from: 1, to: maxParticipants, initial: defaults.participants },
        }),
        accountsField,
        startField,
      ],
    },
    chanceGroup(defaults),
    configGroup(config),
    rulesGroup('atomic-commit', rules),
  ],
  title: ({ participants = '', 'config.variant': variant = '' }) => ({
    id: `atomic-commit.scenario.form.title.${variant}`,
    values: { participants: Number(participants) },
  }),
});

export const twoPhaseForm = formOf(twoPhaseCommit, {
  variants: twoPhaseVariants,
  config: [...cooperationBox, ...settingFields({ heuristic, ...voting }, hinted, choiceLabel)],
});
export const threePhaseForm = formOf(threePhaseCommit, {
  // A file without a variant means `book`. The form always writes the variant, so it can begin with the original.
  variants: ['skeen', 'book'],
  config: settingFields({ recovery, ...voting, terminationTimeout }, hinted, choiceLabel),
});
