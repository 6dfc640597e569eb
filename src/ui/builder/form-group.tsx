import { Fragment, type JSX } from 'react';
import { type Answers, type FieldGroup, type FormField, fieldKey } from '../../engine/contract/setup-form';
import { useWords } from '../../engine/i18n/use-words';
import type { Problem } from '../../engine/kernel/read-result';
import { countOff } from '../../engine/runs/start/cluster-draft';
import { Button } from '../controls';
import { DraftField } from './draft-field';
import { problemAt } from './problem-at';

interface FormGroupProps {
  readonly group: FieldGroup;
  readonly draft: Answers;
  readonly problems: readonly Problem[];
  readonly onChange: (field: FormField, answer: string) => void;
  /** Asks the checker about a rule that is off. Null while the form has a mistake. */
  readonly onCheck: ((rule: string) => void) | null;
}

export function FormGroup({ group, draft, problems, onChange, onCheck }: FormGroupProps): JSX.Element {
  const t = useWords();
  const { hint, fields, isFolded } = group;
  const [Group, Title] = isFolded ? (['details', 'summary'] as const) : (['fieldset', 'legend'] as const);
  return (
    <Group>
      <Title>{t(group.label, { off: countOff(fields, draft) })}</Title>
      {hint === null ? null : <p className="hint">{t(hint)}</p>}
      <div className="draft-fields">
        {fields.map((field) => (
          <Fragment key={fieldKey(field)}>
            <DraftField
              field={field}
              value={draft[fieldKey(field)] ?? field.initial}
              problem={problemAt(problems, field.path)}
              onChange={(answer) => onChange(field, answer)}
            />
            {onCheck !== null && field.path[0] === 'rules' && draft[fieldKey(field)] === 'off' && (
              <Button className="draft-check" onClick={() => onCheck(field.path[1] ?? '')}>
                {t('check.show.rule')}
              </Button>
            )}
          </Fragment>
        ))}
      </div>
    </Group>
  );
}
