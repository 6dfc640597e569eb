import { type FormEvent, type JSX, useState } from 'react';
import type { Wanted } from '../../../engine/contract/reach';
import { type GoalContext, goalForms, readWanted } from '../../../engine/findings/read-wanted';
import { useWords } from '../../../engine/i18n/use-words';
import { Button, Field, Input } from '../../../ui/controls';
import './goal-field.css';

interface GoalFieldProps {
  readonly context: GoalContext;
  /** The goals of the last search. */
  readonly wanted: readonly Wanted[];
  seek(wanted: readonly Wanted[]): void;
}

/** A value in quotes can have a comma. */
const goalsIn = (text: string): readonly string[] =>
  (text.match(/(?:"[^"]*"|[^,;，；→])+/g) ?? []).filter((goal) => goal.trim() !== '');

/** The field for goals. Before the first search and after a mistake, it lists what can be one. */
export function GoalField({ context, wanted, seek }: GoalFieldProps): JSX.Element {
  const t = useWords();
  const [text, setText] = useState(wanted.map((goal) => goal.text).join(', '));
  const [mistake, setMistake] = useState<string | null>(null);
  const forms = goalForms(context);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const read = readWanted(goalsIn(text), context, t);
    setMistake(read.ok ? null : read.mistake);
    if (read.ok) seek(read.wanted);
  };
  return (
    <form className="checker-goal" onSubmit={submit}>
      <Field label={t('check.reach.field')}>
        <Input
          value={text}
          placeholder={forms[0]?.example}
          aria-invalid={mistake !== null}
          spellCheck={false}
          autoCapitalize="off"
          autoCorrect="off"
          onChange={({ target }) => setText(target.value)}
        />
      </Field>
      <Button type="submit" kind="primary" disabled={goalsIn(text).length === 0}>
        {t('check.reach.search')}
      </Button>
      {mistake !== null && <p role="alert">{mistake}</p>}
      {(mistake !== null || wanted.length === 0) && (
        <>
          <p>{t('check.reach.forms')}</p>
          <ul>
            {forms.map(({ form, example }) => (
              <li key={form}>
                <button
                  type="button"
                  className="text-link"
                  onClick={() => setText([...goalsIn(text).map((goal) => goal.trim()), example].join(', '))}
                >
                  {example}
                </button>
                <code>{form}</code>
              </li>
            ))}
          </ul>
        </>
      )}
    </form>
  );
}
