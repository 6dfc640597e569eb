import type { FormField, SetupForm } from '../../../../engine/contract/setup-form';
import type { Protocol } from '../../../../engine/kernel/protocol';
import {
  chanceGroup,
  choiceField,
  configGroup,
  numberField,
  rulesGroup,
  startField,
  whole,
} from '../../../shared/form';
import { openingBalance } from '../../model/account';
import { threePhaseCommit, twoPhaseCommit } from '../../model/protocol';
import type { AtomicCommit, Variant } from '../../model/state';
import { twoPhaseVariants } from '../../model/variants';
import { board } from './board';
import { defaults, largestBalance, longestTimeout, maxParticipants, type timeouts } from './setup-reader';

const words = (key: string, hint: string | null = null) => ({
  label: `atomic-commit.scenario.form.${key}`,
  hint: hint === null ? null : `atomic-commit.scenario.form.${hint}`,
});
const hinted = (key: string) => ({ label: null, hint: `atomic-commit.scenario.form.config.${key}` });

const variantField = (variants: readonly Variant[]): FormField => {
  const [first = 'presumed-nothing', ...others] = variants;
  const choice = (word: Variant) => ({ word, label: `atomic-commit.scenario.form.variant.${word}` });
  return choiceField(['config', 'variant'], words('variant'), [choice(first), ...others.map(choice)]);
};

const accountsField: FormField = {
  ...{ kind: 'numbers', path: ['accounts'], ...words('accounts', 'accountsHint') },
  ...{ initial: String(openingBalance), limits: whole(0, largestBalance) },
};

const configChoice = (key: string, first: string, second: string): FormField =>
  choiceField(['config', key], hinted(key), [
    { word: first, label: `atomic-commit.scenario.form.${key}.${first}` },
    { word: second, label: `atomic-commit.scenario.form.${key}.${second}` },
  ]);

const cooperationField: FormField = {
  ...{ kind: 'switch', path: ['config', 'cooperation'], ...words('config.cooperation') },
  ...{ initial: defaults.cooperation, source: null },
};

const timeoutField = (key: (typeof timeouts)[number]): FormField =>
  numberField(['config', key], hinted(key), { from: 1, to: longestTimeout, initial: defaults[key] });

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
        variantField(variants),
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

const voting = ['requestTimeout', 'voteTimeout', 'ackTimeout', 'decisionTimeout'] as const;

export const twoPhaseForm = formOf(twoPhaseCommit, {
  variants: twoPhaseVariants,
  config: [cooperationField, configChoice('heuristic', 'abort', 'commit'), ...voting.map(timeoutField)],
});
export const threePhaseForm = formOf(threePhaseCommit, {
  // A file without a variant means `book`. The form always writes the variant, so it can begin with the original.
  variants: ['skeen', 'book'],
  config: [configChoice('recovery', 'timer', 'ask'), ...[...voting, 'terminationTimeout' as const].map(timeoutField)],
});
