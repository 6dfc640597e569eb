import { type FormEvent, type JSX, useState } from 'react';
import { useWords } from '../../../i18n/use-words';
import type { VerbHelp } from '../../../kernel/dialect';
import { verbatim } from '../../controls';
import { fieldsOf, requestLine, verbOf } from './request-line';

interface RequestFormProps {
  readonly process: string;
  readonly verbs: readonly VerbHelp[];
  send(line: string): void;
}

/** Builds any request that the protocol knows. If a field is missing, the browser says which one. */
export function RequestForm({ process, verbs, send }: RequestFormProps): JSX.Element | null {
  const t = useWords();
  const [chosen, setChosen] = useState(0);
  const [texts, setTexts] = useState<Readonly<Record<string, string>>>({});
  const help = verbs[chosen];
  if (help === undefined) return null;
  const line = requestLine(process, help, texts);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (line !== null) send(line);
  };
  return (
    <form className="acts-request" onSubmit={submit} data-testid="request-form">
      <select aria-label={t('menu.verb')} value={chosen} onChange={({ target }) => setChosen(Number(target.value))}>
        {verbs.map((verb, i) => (
          <option key={verb.form} value={i}>
            {verbOf(verb)}
          </option>
        ))}
      </select>
      {fieldsOf(help).map(({ name, isOptional, isQuoted, example }) => (
        <input
          key={name}
          type="text"
          aria-label={fieldName(t, name)}
          placeholder={`${fieldName(t, name)}: ${example}`}
          value={texts[name] ?? ''}
          required={!isOptional && !isQuoted}
          {...verbatim}
          onInvalid={({ currentTarget }) =>
            currentTarget.setCustomValidity(t('menu.missing', { field: fieldName(t, name), example }))
          }
          onChange={({ target }) => {
            target.setCustomValidity('');
            setTexts({ ...texts, [name]: target.value });
          }}
        />
      ))}
      <button type="submit">
        {t('menu.send')}
        <code aria-hidden="true">{line ?? `${process} ${help.form}`}</code>
      </button>
    </form>
  );
}

/** Common fields have a translated name. Others keep the name from the protocol's help. */
function fieldName(t: (id: string) => string, name: string): string {
  const id = `menu.field.${name.toLowerCase()}`;
  const text = t(id);
  return text === id ? name : text;
}
