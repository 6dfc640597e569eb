import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { useOpenDialog } from '../../../state/page/use-page';
import { hasReplacedOwnAct } from '../../../state/player/branches/branches';
import { usePlayer } from '../../../state/player/use-player';
import { Button } from '../../controls';

/** Opens the list of all branches, once the user has replaced an act of their own. */
export function BranchChip(): JSX.Element | null {
  const t = useWords();
  const count = usePlayer((state) => state.branches.length);
  const isShown = usePlayer(hasReplacedOwnAct);
  const open = useOpenDialog();
  if (!isShown) return null;
  const label = t('story.time.branches', { count });
  return (
    <Button
      kind="quiet"
      className="time-branches"
      aria-keyshortcuts="b"
      aria-label={label}
      data-testid="story-branches"
      onClick={() => open('branches')}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d="M1 8h5M6 8c4 0 2-5 8-5M6 8c4 0 2 5 8 5" />
      </svg>
      <span>{label}</span>
    </Button>
  );
}
