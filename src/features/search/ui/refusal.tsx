import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { usePlayer } from '../../../state/player/use-player';

/** Why the last command was not possible. */
export function Refusal(): JSX.Element {
  const t = useWords();
  const problem = usePlayer((state) => state.problem);
  const notice = usePlayer((state) => state.notice);
  return (
    <p className="find-refusal" role="alert">
      {problem !== null ? t('find.refused', { needed: t(problem.expected) }) : notice !== null && t(notice)}
    </p>
  );
}
