import { type FormEvent, type JSX, useState } from 'react';
import type { VerbHelp } from '../../../engine/contract/dialect';
import { useWords } from '../../../engine/i18n/use-words';
import { verbatim } from '../../controls';

interface RequestFormProps {
  readonly process: string;
  readonly verbs: readonly VerbHelp[];
  send(line: string): void;
}

/** The verb of a request, and all that follows it. */
const partsOf = (request: string): readonly string[] => request.split(/ (.*)/);

/** Sends any request that the protocol knows. The field begins with an example, and the form of the request is below it. */
export function RequestForm({ process, verbs, send }: RequestFormProps): JSX.Element | null {
  const t = useWords();
  const [chosen, setChosen] = useState(0);
  const [typed, setTyped] = useState<Readonly<Record<number, string>>>({});
  const help = verbs[chosen];
  if (help === undefined) return null;
  const [verb, pattern] = partsOf(help.form);
  const rest = typed[chosen] ?? partsOf(help.example)[1] ?? '';
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    send(`${process} ${verb} ${rest}`.trim());
  };
  return (
    <form className="acts-request" onSubmit={submit} data-testid="request-form">
      <select aria-label={t('menu.verb')} value={chosen} onChange={({ target }) => setChosen(Number(target.value))}>
        {verbs.map(({ form }, i) => (
          <option key={form} value={i}>
            {partsOf(form)[0]}
          </option>
        ))}
      </select>
      {pattern !== undefined && (
        <input
          type="text"
          aria-label={pattern}
          value={rest}
          {...verbatim}
          onChange={({ target }) => setTyped({ ...typed, [chosen]: target.value })}
        />
      )}
      <button type="submit">
        {t('menu.send')}
        <code aria-hidden="true">{help.form}</code>
      </button>
    </form>
  );
}
