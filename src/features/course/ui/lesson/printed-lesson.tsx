import { type JSX, useCallback, useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { useWords } from '../../../../engine/i18n/use-words';
import type { Instant } from '../../../../engine/kernel/ids';
import { isFormula } from '../../../../engine/lessons/lesson';
import { answerOf, headingOf, letterOf, textOf, titleOf } from '../../../../engine/lessons/lesson-text';
import type { PerformedLesson, PerformedStop } from '../../../../engine/lessons/perform-lesson';
import { isEmbedded } from '../../../../engine/lessons/pictures';
import { isAsking, stretchOf } from '../../../../engine/lessons/position';
import { shownStart } from '../../../../engine/lessons/shown-start';
import type { Picture } from '../../../../engine/lessons/staging';
import { phrasesOfStop } from '../../../../engine/lessons/stop-text';
import { madeRunOf } from '../../../../engine/runs/made-run';
import { lastStep } from '../../../../engine/runs/timeline';
import { sheetNameIn } from '../../../../engine/story/named-view';
import { factsOfView } from '../../../../engine/story/view-facts';
import type { Shown } from '../../../../state/page/study-player';
import { usePage } from '../../../../state/page/use-page';
import { toldRun } from '../../../../state/player/story/told-run';
import { PrintedBand } from '../../../../ui/band/printed-band';
import { views } from '../../../../ui/band/views';
import { Button } from '../../../../ui/controls';
import type { JudgedHistory } from '../../../../ui/history/judged-history';
import { usePrint } from '../../../../ui/hooks/use-print';
import { useWhenLoaded } from '../../../../ui/late/use-when-loaded';
import type { PrintedView } from '../../../../ui/layout/printed-view';
import { PrintedStage } from '../../../../ui/page/printed-stage';
import { IsAsking } from '../../../../ui/stage/ring';
import { RulesOffLine } from '../../../../ui/stage/rules-off';
import { PrintedPage, type PrintedPages, usePagePrinter } from '../pdf/printed-pages';
import { shownTrace, stretchPlayer } from '../picture/stretch-player';
import { pictureFor, quotesIn, viewIn } from '../picture/view-of';
import { useCourse } from '../use-course';
import { loadFormulas } from './formula';
import { type PlannedStop, type PlannedStretch, planHandout } from './handout-plan';
import { KeyPointList } from './key-points';
import { HeadingText, Phrases, Prose } from './prose';
import { SourceList } from './source-list';

/** Print the lesson with its answers, or without. */
export function PrintButtons({ lesson }: { readonly lesson: PerformedLesson }): JSX.Element {
  const t = useWords();
  const [printed, print] = useState<Pick<PrintedLessonProps, 'hasAnswers' | 'views' | 'History' | 'pages'> | null>(
    null,
  );
  const language = usePage((page) => page.language);
  const { whenLoaded } = useWhenLoaded();
  const { clock } = useCourse();
  const load = () => Promise.all(lesson.stops.map((stop) => loadViews(stop, { language, clock })));
  const { progress, loadPages } = usePagePrinter(lesson);
  const done = useCallback(() => print(null), []);
  return (
    <>
      {(['answers', 'questions'] as const).map((what) => (
        <Button
          key={what}
          data-testid={`lesson-print-${what}`}
          onClick={() =>
            whenLoaded(
              Promise.all([load(), loadHistory(lesson), loadPages(), loadMaterial(lesson)]),
              ([views, History, pages]) => print({ hasAnswers: what === 'answers', views, History, pages }),
            )
          }
        >
          {t(`course.lesson.print.${what}`)}
        </Button>
      ))}
      {progress && <span>{t('course.pdf.printing', progress)}</span>}
      {printed && <PrintedLesson lesson={lesson} {...printed} done={done} />}
    </>
  );
}

/** The views of the first and the second stretch of a stop. */
type StopViews = readonly (PrintedView | undefined)[];

function loadViews(stop: PerformedStop, manner: Pick<Shown, 'language' | 'clock'>): Promise<StopViews> {
  const load = async (isTurned: boolean): Promise<PrintedView | undefined> => {
    const stretch = stretchOf(stop, isTurned);
    const view = viewIn(stretch.entry, pictureFor(stretch.entry, stop.picture, isAsking(stop, isTurned)));
    const onScreen = () => stretchPlayer(stretch, isAsking(stop, isTurned), manner).getState();
    if (view === null) return undefined;
    const View = await views[view].loadPrinted({ entry: stretch.entry, language: manner.language, onScreen });
    return (props) => <View {...props} sheet={sheetNameIn(stop.picture)} />;
  };
  return Promise.all([false, true].map(load));
}

const loadHistory = async ({ stops }: PerformedLesson): Promise<typeof JudgedHistory | null> =>
  stops.some(({ history }) => history !== undefined)
    ? (await import('../../../../ui/history/judged-history')).JudgedHistory
    : null;

/** The print dialog waits for no formula and no picture. */
function loadMaterial({ stops }: PerformedLesson): Promise<unknown> {
  const phrases = stops.flatMap(phrasesOfStop);
  const pictures = phrases.map(({ source = '' }) => source).filter(isEmbedded);
  return Promise.all([
    phrases.some(isFormula) && loadFormulas(),
    Promise.allSettled(pictures.map((src) => Object.assign(new Image(), { src }).decode())),
  ]);
}

interface PrintedLessonProps {
  readonly pages: PrintedPages;
  readonly History: typeof JudgedHistory | null;
  readonly views: readonly StopViews[];
  readonly lesson: PerformedLesson;
  readonly hasAnswers: boolean;
  done(): void;
}

function PrintedLesson({ lesson, pages, views, History, hasAnswers, done }: PrintedLessonProps): JSX.Element {
  const language = usePage((page) => page.language);
  const t = useWords();
  usePrint(done);
  const { questions, rest } = planHandout(lesson.stops, hasAnswers);
  const printed = (planned: PlannedStop): JSX.Element => (
    <PrintedStop
      key={planned.index}
      planned={planned}
      pages={pages}
      views={views[planned.index] ?? []}
      History={History}
    />
  );
  return createPortal(
    <div className="study-printed lesson-printed" data-testid="lesson-printed">
      <h1>{titleOf(lesson, language)}</h1>
      {questions.map(printed)}
      {questions.length > 0 && rest.length > 0 && <h1>{t('course.lesson.print.rest')}</h1>}
      {rest.map(printed)}
      <SourceList sources={lesson.sources} />
    </div>,
    document.body,
  );
}

interface PrintedStopProps extends Pick<PrintedLessonProps, 'History' | 'pages'> {
  readonly planned: PlannedStop;
  readonly views: StopViews;
}

function PrintedStop({ planned, pages, views, History }: PrintedStopProps): JSX.Element {
  const { stop, index, isRevealed, startsPage } = planned;
  const [first, second] = planned.stretches;
  const t = useWords();
  const text = textOf(
    stop,
    usePage((page) => page.language),
  );
  const { headline, blocks, choices, afterwards, keyPoints } = text;
  const { picture, kind, history } = stop;
  const image = stop.page === undefined ? undefined : pages.get(stop.page);
  const quotes = quotesIn(text, isRevealed);
  const choice = (i: number): JSX.Element => (
    <p key={i}>
      {`(${letterOf(i)}) `}
      <Phrases phrases={choices[i] ?? []} />
    </p>
  );
  return (
    <section className={startsPage ? 'starts-page' : undefined}>
      <h2>
        <HeadingText heading={`${index + 1}. ${headingOf(stop, headline, t)}`} text={text} />
      </h2>
      {image && <PrintedPage image={image} />}
      {keyPoints && <KeyPointList keyPoints={keyPoints} />}
      <Prose blocks={blocks} />
      {kind === 'break' && choice(0)}
      {history !== undefined && History && <History text={history} room={440} isSealed={!isRevealed} />}
      {first && (
        <StillPicture planned={first} View={views[0]} quotes={quotes} picture={picture} isSealed={kind === 'predict'} />
      )}
      {kind === 'break' ? choice(1) : choices.map((_, i) => choice(i))}
      {isRevealed && kind === 'predict' && <strong>{answerOf(stop, t)}</strong>}
      {second && <StillPicture planned={second} View={views[1]} quotes={quotes} picture={picture} isSealed={false} />}
      {isRevealed && <Prose blocks={afterwards} />}
    </section>
  );
}

interface StillPictureProps {
  readonly planned: PlannedStretch;
  readonly picture: Picture;
  readonly View: PrintedView | undefined;
  readonly quotes: readonly string[];
  readonly isSealed: boolean;
}

const rowOfSteps = { width: 1200, height: 300 };

/** The end of a stretch, after its start if that is a new picture. */
function StillPicture({
  planned: { stretch, hasStart },
  picture,
  View,
  quotes,
  isSealed,
}: StillPictureProps): JSX.Element {
  const t = useWords();
  const { entry, trace: past, to } = stretch;
  const from = shownStart(stretch);
  const language = usePage((page) => page.language);
  const trace = shownTrace(stretch, isSealed);
  const run = useMemo(
    () => toldRun({ ...madeRunOf(trace, entry, ''), scriptEnd: lastStep(trace), language, isWorkbench: false }),
    [trace, entry, language],
  );
  const { showsSteps, printsWithoutStage, printsAllSteps } = factsOfView(pictureFor(entry, picture, isSealed));
  const stageAt = (now: Instant): JSX.Element =>
    View && printsWithoutStage ? (
      <RulesOffLine portrait={entry.portrait} setup={past.setup} />
    ) : (
      <IsAsking value={isSealed}>
        <PrintedStage run={run} entry={entry} trace={trace} now={now} title="" />
      </IsAsking>
    );
  return (
    <>
      {hasStart && (
        <>
          <small>{t('course.lesson.print.start')}</small>
          {stageAt(from)}
          {View && !showsSteps && (
            <PrintedBand View={View} run={run} entry={entry} trace={trace} now={from} quotes={quotes} />
          )}
          <small>{t('course.lesson.print.end')}</small>
        </>
      )}
      {stageAt(to)}
      {View && printsAllSteps && (
        <View run={run} entry={entry} trace={trace} since={stretch.from} now={to} {...rowOfSteps} />
      )}
      {View && !printsAllSteps && (
        <PrintedBand View={View} run={run} entry={entry} trace={trace} now={to} quotes={quotes} />
      )}
    </>
  );
}
