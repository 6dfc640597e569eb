import type { JSX } from 'react';
import { useWords } from '../engine/i18n/use-words';
import { startJob } from '../features/check/client';
import { RunLine } from '../features/check/ui/run-line';
import { usePresenting } from '../state/page/talk/presenting';
import { useNavigate, usePage } from '../state/page/use-page';
import { Button } from '../ui/controls';
import { useMeasures } from '../ui/layout/measures';
import { BackToClass } from './back-to-class';
import { ImpossibleBar } from './impossible-bar';
import { MendedBar } from './mended-bar';
import { UpdateBar } from './offline/update-bar';
import './page-bars.css';

/** What the page can add to any run. The first picture needs none of it. */
export function PageBars(): JSX.Element {
  const isPresenting = usePresenting(({ isOn }) => isOn);
  return (
    <>
      {!isPresenting && <AskMe />}
      {!isPresenting && <BackToClass />}
      <RunLine start={startJob} isPresenting={isPresenting} />
      {!isPresenting && <ImpossibleBar />}
      {!isPresenting && <MendedBar />}
      {!isPresenting && <UpdateBar />}
    </>
  );
}

/** On a phone, it stands next to the buttons of the time line. */
function AskMe(): JSX.Element | null {
  const t = useWords();
  const navigate = useNavigate();
  const isPhone = useMeasures(false).kind === 'phone';
  const isShown = usePage(
    ({ where, isWorkbench }) => where.pair === null && where.route.screen === 'play' && !isWorkbench,
  );
  if (!isPhone || !isShown) return null;
  return (
    <aside className="story ask-me" data-kind="phone" aria-label={t('story.section.practise')}>
      <Button kind="quiet" onClick={() => navigate({ screen: 'quiz' })}>
        {t('find.quiz')}
      </Button>
    </aside>
  );
}
