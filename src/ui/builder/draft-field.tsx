import { type JSX, useId } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { Problem } from '../../engine/kernel/dialect';
import type { FormField } from '../../engine/kernel/setup-form';
import { expectedOf } from '../../state/player/cluster-draft';
import { Check, verbatim } from '../controls';

interface DraftFieldProps {
  readonly field: FormField;
  readonly value: string;
  readonly problem: Problem | null;
  readonly onChange: (value: string) => void;
}

/** A field of the form. A switch also shows its name in the front matter. */
export function DraftField({ field, value, problem, onChange }: DraftFieldProps): JSX.Element {
  const t = useWords();
  const id = useId();
  const { path, label } = field;
  const name = path.at(-1) ?? '';
  if (field.kind === 'switch')
    return (
      <Check name={name} checked={value === 'on'} onChange={({ target }) => onChange(target.checked ? 'on' : 'off')}>
        <span>
          <code>{name}</code> {label === null ? null : t(label)} <span className="hint">{field.source}</span>
        </span>
      </Check>
    );
  // The label and the hint can mention the limits.
  const limits = 'limits' in field ? { from: field.limits.from, to: field.limits.to } : {};
  const expected = problem === null ? null : expectedOf(problem);
  const control = {
    ...{ id, name, value, className: 'field', 'aria-invalid': problem !== null, 'aria-describedby': `${id}about` },
    onChange: ({ target }: { readonly target: { readonly value: string } }) => onChange(target.value),
  };
  return (
    <div className="draft-field">
      <label htmlFor={id}>
        {label === null ? <code>{name}</code> : <span>{t(label, limits)}</span>}
        {field.kind === 'choice' ? (
          <select {...control}>
            {field.choices.map(({ word, label }) => (
              <option key={word} value={word}>
                {label === null ? word : t(label)}
              </option>
            ))}
          </select>
        ) : (
          <input {...control} {...verbatim} inputMode={inputModeOf(field)} />
        )}
      </label>
      <div id={`${id}about`}>
        {field.hint === null ? null : <p className="hint">{t(field.hint, limits)}</p>}
        {expected === null ? null : (
          <p className="problem" data-testid={`problem-${name}`}>
            {t('builder.expected', { expected: t(expected) })}
          </p>
        )}
      </div>
    </div>
  );
}

const inputModeOf = (field: FormField): 'text' | 'numeric' | 'decimal' =>
  field.kind !== 'number' || field.limits.from < 0 ? 'text' : field.limits.isWhole ? 'numeric' : 'decimal';
