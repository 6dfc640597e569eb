import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { CommandProblem } from '../../engine/runs/notice';
import { caretUnder } from './caret-under';

/** Shows a line with a syntax error, and marks the position of the error. */
export function ProblemText({ problem }: { readonly problem: CommandProblem }): JSX.Element {
  const t = useWords();
  const { place, line, column, found, expected } = problem;
  const wanted = t(expected);
  return (
    <>
      {place === null ? null : <p>{t('command-box.problem.place', { file: place.file, line: place.line })}</p>}
      <pre aria-hidden="true">{`${line}\n${caretUnder(line, column, found)}`}</pre>
      <p>
        {found === ''
          ? t('command-box.problem.missing', { column, expected: wanted })
          : t('command-box.problem.found', { column, found, expected: wanted })}
      </p>
    </>
  );
}
