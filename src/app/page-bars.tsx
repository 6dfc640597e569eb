import type { JSX } from 'react';
import { useWords } from '../engine/i18n/use-words';
import { startJob } from '../features/check/client';
import { RunLine } from '../features/check/ui/run-line';
import { usePresenting } from '../state/page/talk/presenting';
import { useNavigate, usePage } from '../state/page/use-page';
import { usePlayer } from '../state/player/use-player';
import { isNoticed } from '../ui/caption/notice-line';
import { useMeasures } from '../ui/layout/measures';
import { useWayBack } from '../ui/use-way-back';
import { BackToClass } from './back-to-class';
import { ImpossibleBar } from './impossible-bar';
import { MendedBar } from './mended-bar';
import { UpdateBar } from './offline/update-bar';

/** What the page can add to any run. The first picture needs none of it. */
export function PageBars(): JSX.Element {
  const isPresenting = usePresenting(({ isOn }) => isOn);
  return (
    <>
      {!isPresenting && <BackToOverview />}
      {!isPresenting && <AskMe />}
      {!isPresenting && <BackToClass />}
      <RunLine start={startJob} isPresenting={isPresenting} />
      {!isPresenting && <ImpossibleBar />}
      {!isPresenting && <MendedBar />}
      {!isPresenting && <UpdateBar />}
    </>
  );
}

/** Returns to the overview that opened the run. It takes the place of the title, unless a notice or the Workbench needs that. */
function BackToOverview(): JSX.Element | null {
  const t = useWords();
  const { kind } = useMeasures(false);
  const back = useWayBack();
  const hasRoom = usePlayer((state) => !state.isWorkbench && !isNoticed(state));
  if (back === null || !hasRoom) return null;
  return (
    <nav className="story way-back" data-kind={kind}>
      <button type="button" onClick={back.go}>
        {t(back.labelId)}
      </button>
    </nav>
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
      <button type="button" onClick={() => navigate({ screen: 'quiz' })}>
        {t('find.quiz')}
      </button>
    </aside>
  );
}
