import { type JSX, use, useCallback, useState } from 'react';
import { createPortal } from 'react-dom';
import { useWords } from '../../../../engine/i18n/use-words';
import { frequentOf, lessonOf } from '../../../../engine/lessons/contents';
import { type Revised, revisedOf } from '../../../../engine/lessons/revised';
import { keyPointsOf } from '../../../../engine/lessons/stop-text';
import { type Question, setupsOf } from '../../../../engine/questions/question';
import type { Registry } from '../../../../engine/runs/registry';
import { followTo } from '../../../../state/page/open-link';
import { type ReviseFilter, reviseFilters } from '../../../../state/page/route';
import { usePage } from '../../../../state/page/use-page';
import { Button, Tabs } from '../../../../ui/controls';
import { usePrint } from '../../../../ui/hooks/use-print';
import { useWhenLoaded } from '../../../../ui/late/use-when-loaded';
import { poseTask } from '../../../practice/model/assignment';
import { historyIn } from '../../../practice/model/exercise';
import { isMissed } from '../../../practice/model/progress';
import { todaysTask } from '../../../practice/model/task';
import { watch } from '../../../practice/ui/study-actions';
import { KeyPointList } from '../lesson/key-points';
import { Prose } from '../lesson/prose';
import { useCourse, useProgress, useStudyFiles } from '../use-course';
import { Contents } from './contents';
import { PlaceLink, Sheet, useNamed } from './links';

interface ReviseProps {
  readonly filter: ReviseFilter;
  readonly lesson: string | null;
}

/** Only the key points, of one lesson or of all. Reading them changes no progress. */
export function Revise({ filter, lesson: id }: ReviseProps): JSX.Element {
  const t = useWords();
  const named = useNamed();
  const { lessons, lateTexts, main } = useCourse();
  const { questions } = useStudyFiles();
  const progress = useProgress();
  const language = usePage((page) => page.language);
  const [isPrinting, setPrinting] = useState(false);
  const done = useCallback(() => setPrinting(false), []);
  const lesson = lessons.find((each) => each.id === id);
  if (id !== null && lesson === undefined) return <Contents missing={{ screen: 'lesson', id }} />;
  const chosen = {
    frequent: frequentOf(questions, lessons),
    missed: questions.filter((each) => isMissed(progress, each.id)),
    all: null,
  }[filter];
  const hasCard = (card: string): boolean => filter !== 'missed' || isMissed(progress, card);
  const groups = revisedOf(use(lateTexts()), questions, { language, lesson: id, questions: chosen, hasCard });
  const title = lesson ? t('course.revise.of', named(lesson)) : t('course.revise.title');
  const choose = (wanted: ReviseFilter): void =>
    main.getState().navigate({ screen: 'revise', filter: wanted, lesson: id });
  const list = (isLive: boolean): readonly JSX.Element[] =>
    groups.map((group) => <Group key={group.lesson?.id ?? ''} {...group} isNamed={id === null} isLive={isLive} />);
  return (
    <Sheet {...{ title, lesson }}>
      <div className="course-row is-filter">
        <Tabs
          label={title}
          value={filter}
          values={reviseFilters}
          say={(each) => t(`course.revise.filter.${each}`)}
          choose={choose}
          propsOf={(each) => ({ 'data-testid': `revise-${each}` })}
        />
        {groups.length > 0 && (
          <Button data-testid="revise-print" onClick={() => setPrinting(true)}>
            {t('course.lesson.print.answers')}
          </Button>
        )}
      </div>
      {groups.length === 0 && <p role="status">{t('course.revise.none', { filter })}</p>}
      {list(true)}
      {isPrinting && <Printed {...{ title, done }}>{list(false)}</Printed>}
    </Sheet>
  );
}

function Printed(props: {
  readonly title: string;
  done(): void;
  readonly children: readonly JSX.Element[];
}): JSX.Element {
  usePrint(props.done);
  return createPortal(
    <div className="study-printed" data-testid="revise-printed">
      <h1>{props.title}</h1>
      {props.children}
    </div>,
    document.body,
  );
}

function Group(props: Revised & { readonly isNamed: boolean; readonly isLive: boolean }): JSX.Element {
  const { lesson, questions, ownPoints, isNamed, isLive } = props;
  const t = useWords();
  const named = useNamed();
  const language = usePage((page) => page.language);
  const { practise } = useCourse();
  const Title = isNamed ? 'h3' : 'h2';
  return (
    <>
      {isNamed && (
        <h2 className="course-lesson">
          {lesson ? (
            <PlaceLink to={{ screen: 'lesson', id: lesson.id, stop: 0 }} isDetour>
              {t('course.named', named(lesson))}
            </PlaceLink>
          ) : (
            t('course.others')
          )}
        </h2>
      )}
      {questions.map((question) => {
        const keyPoints = keyPointsOf(question, language);
        return (
          <section key={question.id} data-testid={isLive ? `points-${question.id}` : undefined}>
            <Title>{keyPoints.title}</Title>
            <KeyPointList keyPoints={keyPoints} />
            {isLive && <Further question={question} title={keyPoints.title} />}
          </section>
        );
      })}
      {ownPoints.map(({ id, text: { headline, blocks } }) => (
        <section key={id}>
          <Title>{headline}</Title>
          <Prose blocks={blocks} />
          {isLive && (
            <p className="course-row">
              <Button onClick={() => practise({ question: id })}>{t('find.quiz')}</Button>
            </p>
          )}
        </section>
      ))}
    </>
  );
}

/** The answer to one question. */
export function OneQuestion({ id }: { readonly id: string }): JSX.Element {
  const { lessons } = useCourse();
  const language = usePage((page) => page.language);
  const question = useStudyFiles().questions.find((each) => each.id === id);
  if (question === undefined) return <Contents missing={{ screen: 'question', id }} />;
  const keyPoints = keyPointsOf(question, language);
  return (
    <Sheet title={keyPoints.title} lesson={lessonOf({ kind: 'question', id }, lessons)}>
      <section data-testid={`points-${id}`}>
        <KeyPointList keyPoints={keyPoints} />
        <Further question={question} title={keyPoints.title} />
      </section>
    </Sheet>
  );
}

/** The run of a question, to watch or to predict. */
function Further({ question, title }: { readonly question: Question; readonly title: string }): JSX.Element {
  const t = useWords();
  const { main, loadOpenings, practise } = useCourse();
  const { whenLoaded } = useWhenLoaded();
  const { id } = question;
  const show = ({ entries }: Registry): void => {
    const library = { entries, questions: [question] };
    const posed = poseTask(todaysTask(library.questions, id, 1), library, '');
    const history = posed.ok ? historyIn(posed.value.prompts[0]) : null;
    if (history !== null) followTo(main, { screen: 'history', text: history });
    else if (posed.ok)
      watch({ ...library, main }, posed.value.whole, posed.value.prompts[0].past.steps.length, title, posed.value.view);
  };
  const ask = (): void => practise({ question: id });
  return (
    <p className="course-row">
      <Button onClick={() => whenLoaded(loadOpenings(setupsOf(question)), show)}>{t('course.revise.watch')}</Button>
      <Button onClick={ask}>{t('find.quiz')}</Button>
    </p>
  );
}
