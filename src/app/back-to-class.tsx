import type { JSX } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../engine/i18n/use-words';
import { attending } from '../state/page/talk/attending';
import { useNavigate, usePage } from '../state/page/use-page';
import { Button } from '../ui/controls';
import '../features/class/ui/class-return.css';

/** A student who has left the class to try something returns with one tap. */
export function BackToClass(): JSX.Element | null {
  const t = useWords();
  const navigate = useNavigate();
  const { room, isAsking } = useStore(attending);
  const isThere = usePage(({ where }) => where.route.screen === 'join');
  if (room === null || isThere) return null;
  return (
    <Button
      kind="primary"
      className="class-return"
      data-testid="class-return"
      onClick={() => navigate({ screen: 'join', room })}
    >
      {t(isAsking ? 'class.return.asking' : 'class.return')}
    </Button>
  );
}
