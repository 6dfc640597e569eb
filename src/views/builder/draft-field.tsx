import { type AriaAttributes, type JSX, useId } from 'react';
import { useWords } from '../../i18n/use-words';
import type { Problem } from '../../kernel/dialect';
import type { FormField } from '../../kernel/setup-form';
import { expectedOf } from '../../player/cluster-draft';

type AnsweredField = Exclude<FormField, { kind: 'switch' }>;

interface DraftFieldProps {
  readonly field: AnsweredField;
  readonly value: string;
  readonly problem: Problem | null;
  readonly onChange: (value: string) => void;
}

export function DraftField({ field, value, problem, onChange }: DraftFieldProps): JSX.Element {
  const t = useWords();
  const id = useId();
  const [hintId, problemId] = [`${id}hint`, `${id}problem`];
  const { path, label, hint } = field;
  const name = path.at(-1) ?? '';
  const expected = problem === null ? null : expectedOf(problem);
  const described = [hint === null ? [] : hintId, problem === null ? [] : problemId].flat().join(' ');
  return (
    <div className={field.kind === 'choice' ? 'draft-field is-choice' : 'draft-field'}>
      <label htmlFor={id}>
        {label === null ? <code>{name}</code> : <span>{t(label, limitsOf(field))}</span>}
        <AnswerInput
          {...{ id, field, name, value, onChange }}
          aria-invalid={problem !== null}
          aria-describedby={described === '' ? undefined : described}
        />
      </label>
      {hint === null ? null : (
        <span className="draft-hint" id={hintId}>
          {t(hint, limitsOf(field))}
        </span>
      )}
      {expected === null ? null : (
        <span className="draft-problem" id={problemId} data-testid={`problem-${name}`}>
          {t('builder.expected', { expected: t(expected) })}
        </span>
      )}
    </div>
  );
}

/** The limits that the label can mention. */
const limitsOf = (field: AnsweredField): Readonly<Record<string, number>> =>
  'limits' in field ? { from: field.limits.from, to: field.limits.to } : {};

interface AnswerInputProps extends Omit<DraftFieldProps, 'problem'>, AriaAttributes {
  readonly id: string;
  readonly name: string;
}

function AnswerInput({ field, onChange, ...common }: AnswerInputProps): JSX.Element {
  const t = useWords();
  if (field.kind === 'choice')
    return (
      <select {...common} className="field" onChange={({ target }) => onChange(target.value)}>
        {field.choices.map(({ word, label }) => (
          <option key={word} value={word}>
            {label === null ? word : t(label)}
          </option>
        ))}
      </select>
    );
  return (
    <input
      {...common}
      className="field"
      inputMode={field.kind === 'number' && field.limits.from >= 0 ? numericMode(field.limits.isWhole) : 'text'}
      autoComplete="off"
      spellCheck={false}
      onChange={({ target }) => onChange(target.value)}
    />
  );
}

const numericMode = (isWhole: boolean): 'numeric' | 'decimal' => (isWhole ? 'numeric' : 'decimal');
