import type { JSX } from 'react';
import { useWords } from '../i18n/use-words';
import { usePresenting } from '../page/talk/presenting';
import { useNavigate, usePage } from '../page/use-page';
import { usePlayer } from '../player/use-player';
import { RunLine } from '../views/checker/run-line';
import { useMeasures } from '../views/story/measures';
import { isNoticed } from '../views/story/talk/notice-line';
import { useWayBack } from '../views/use-way-back';
import { BackToClass } from './back-to-class';
import { startJob } from './checker/client';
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
