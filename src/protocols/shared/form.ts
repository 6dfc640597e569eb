import type { Choice, FieldGroup, FormField } from '../../engine/contract/setup-form';
import type { Rule } from '../../engine/kernel/protocol';
import type { Range, Timing } from '../../engine/kernel/world';
import { writeSpan } from './fields';
import type { Setting } from './settings';

// Parts of the setup forms that all protocols share. Their texts are in the catalogue of the builder.

type Words = Pick<FormField, 'label' | 'hint'>;

/** A field for a whole number. `label` and `hint` are ids of texts. */
export const numberField = (
  path: readonly string[],
  { label, hint }: Words,
  { from, to, initial }: { readonly from: number; readonly to: number; readonly initial: number },
): FormField => ({ kind: 'number', path, label, hint, initial: String(initial), limits: { from, to, isWhole: true } });

/** A field with a few choices. The first is the default. */
export const choiceField = (
  path: readonly string[],
  { label, hint }: Words,
  choices: readonly [Choice, ...Choice[]],
): FormField => ({ kind: 'choice', path, label, hint, initial: choices[0].word, choices });

/** A field for each row of a table of settings. Without `choiceLabel`, a choice shows its words. */
export const settingFields = (
  settings: Readonly<Record<string, Setting<unknown>>>,
  wordsOf: (key: string) => Words,
  choiceLabel: (key: string, word: string) => string | null = () => null,
): readonly FormField[] =>
  Object.entries(settings).map(([key, { shape, initial, write }]) => {
    const common = { path: ['config', key], ...wordsOf(key), initial: String(write(initial)) };
    if (shape.kind !== 'choice') return { ...common, ...shape };
    return { ...common, kind: 'choice', choices: shape.words.map((word) => ({ word, label: choiceLabel(key, word) })) };
  });

/** Whether all processes start automatically. */
export const startField: FormField = choiceField(['start'], { label: 'builder.start', hint: null }, [
  { word: 'all', label: 'builder.start.all' },
  { word: 'none', label: 'builder.start.none' },
]);

export const chanceGroup = ({ seed, latency, disk }: Timing & { readonly seed: number }): FieldGroup => ({
  label: 'builder.chance',
  hint: null,
  isFolded: false,
  fields: [
    numberField(['seed'], { label: 'builder.seed', hint: null }, { from: 0, to: 2 ** 32 - 1, initial: seed }),
    rangeField(['timing', 'latency'], 'builder.latency', latency),
    rangeField(['timing', 'disk'], 'builder.disk', disk),
    { kind: 'share', path: ['timing', 'loss'], label: 'builder.loss', hint: null, initial: '0%' },
  ],
});

const rangeField = (path: readonly string[], label: string, range: Range): FormField => ({
  ...{ kind: 'range', path, label, hint: null },
  initial: writeSpan(range),
});

/** The parameters of a protocol. They have the same names as in the front matter. */
export const configGroup = (fields: readonly FormField[]): FieldGroup => ({
  label: 'builder.config',
  hint: null,
  isFolded: false,
  fields,
});

/** The rules that the user can turn off. The catalogue `texts` explains them. */
export const rulesGroup = (texts: string, rules: readonly Rule[]): FieldGroup => ({
  label: 'builder.rules',
  hint: 'builder.rulesHint',
  isFolded: true,
  fields: rules
    .filter(({ isSwitch }) => isSwitch)
    .map(({ id, source }) => ({
      ...{ kind: 'switch', path: ['rules', id], label: `${texts}.rule.${id}`, hint: null },
      ...{ initial: 'on', source },
    })),
});
