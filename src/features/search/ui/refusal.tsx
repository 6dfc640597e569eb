import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { usePlayer } from '../../../state/player/use-player';
import { Notice } from '../../../ui/controls';

/** Why the last command was not possible. */
export function Refusal(): JSX.Element {
  const t = useWords();
  const problem = usePlayer((state) => state.problem);
  const notice = usePlayer((state) => state.notice);
  return (
    <Notice tone="error" className="find-refusal">
      {problem !== null ? t('find.refused', { needed: t(problem.expected) }) : notice !== null && t(notice)}
    </Notice>
  );
}
