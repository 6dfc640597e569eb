import { type JSX, useId } from 'react';
import type { FormField } from '../../engine/contract/setup-form';
import { useWords } from '../../engine/i18n/use-words';
import type { Problem } from '../../engine/kernel/read-result';
import { expectedOf } from '../../engine/runs/start/cluster-draft';
import { Check, Input, Select, verbatim } from '../controls';

interface DraftFieldProps {
  readonly field: FormField;
  readonly value: string;
  readonly problem: Problem | null;
  readonly onChange: (value: string) => void;
}

/** A field of the form. Its name in the front matter is only a tooltip. */
export function DraftField({ field, value, problem, onChange }: DraftFieldProps): JSX.Element {
  const t = useWords();
  const id = useId();
  const { path } = field;
  // A field without a label is named by its hint.
  const [label, hint] = field.label === null ? [field.hint, null] : [field.label, field.hint];
  const name = path.at(-1) ?? '';
  if (field.kind === 'switch')
    return (
      <div className="draft-switch" title={name}>
        <Check name={name} checked={value === 'on'} onChange={({ target }) => onChange(target.checked ? 'on' : 'off')}>
          <span>
            {label === null ? name : t(label)} <span className="hint">{field.source}</span>
          </span>
        </Check>
      </div>
    );
  // The label and the hint can mention the limits.
  const limits = 'limits' in field ? { from: field.limits.from, to: field.limits.to } : {};
  const expected = problem === null ? null : expectedOf(problem);
  const control = { id, name, value, 'aria-invalid': problem !== null, 'aria-describedby': `${id}about` };
  const choices = new Map(field.kind === 'choice' ? field.choices.map((each) => [each.word, each.label]) : []);
  const say = (word: string): string =>
    t(choices.get(word) ?? { id: `builder.word.${word}`, values: {}, defaultText: word });
  return (
    <div className="draft-field">
      <label htmlFor={id} title={name}>
        {label === null ? name : t(label, limits)}
      </label>
      {field.kind === 'choice' ? (
        <Select {...control} values={[...choices.keys()]} say={say} choose={onChange} />
      ) : (
        <Input
          {...control}
          {...verbatim}
          inputMode={inputModeOf(field)}
          onChange={({ target }) => onChange(target.value)}
        />
      )}
      <div id={`${id}about`}>
        {hint === null ? null : <p className="hint">{t(hint, limits)}</p>}
        {expected === null ? null : (
          <p className="problem" data-testid={`problem-${name}`}>
            {t('builder.expected', { expected: t(expected) })}
          </p>
        )}
      </div>
    </div>
  );
}

/** A phone shows only digits where the answer needs no sign, dot or unit. */
function inputModeOf(field: FormField): 'text' | 'numeric' | 'decimal' {
  if (field.kind === 'time') return field.limits.isWhole ? 'numeric' : 'text';
  return field.kind !== 'number' || field.limits.from < 0 ? 'text' : field.limits.isWhole ? 'numeric' : 'decimal';
}
