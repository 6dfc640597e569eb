import { Fragment, type JSX, Suspense, use, useCallback, useState } from 'react';
import { createPortal } from 'react-dom';
import { useWords } from '../../../../engine/i18n/use-words';
import { type ReviseFilter, reviseFilters } from '../../../../state/page/route';
import { usePage } from '../../../../state/page/use-page';
import { Button, Tabs } from '../../../../ui/controls';
import { usePrint } from '../../../../ui/hooks/use-print';
import { isMissed, lastOutcome } from '../../../practice/model/progress';
import { frequentOf, keyPointsIn, type Subject, subjectsOf, subjectsOfLesson } from '../../../practice/model/subjects';
import { calendarAt } from '../../../practice/ui/calendar-at';
import { useCourse, useProgress, useStudyFiles } from '../use-course';
import { Answer } from './answer';
import { FrequentAnswers } from './frequent-answers';
import { Contents } from './late-contents';
import { PlaceLink, Sheet, useNamed } from './links';
import { useKeptScroll } from './use-kept-scroll';

interface ReviseProps {
  readonly filter: ReviseFilter;
  readonly lesson: string | null;
}

/** Only the key points, of one lesson or of all. Reading them changes no progress. */
export function Revise({ filter, lesson: id }: ReviseProps): JSX.Element {
  const t = useWords();
  const named = useNamed();
  const { lessons, lateText, main } = useCourse();
  const syllabus = { ...useStudyFiles(), lessons };
  const progress = useProgress();
  useKeptScroll();
  const [isPrinting, setPrinting] = useState(false);
  const done = useCallback(() => setPrinting(false), []);
  const lesson = id === null ? undefined : use(lateText(id));
  if (id !== null && lesson === undefined) return <Contents missing={{ screen: 'lesson', id }} />;
  const all = lesson ? subjectsOfLesson(lesson, syllabus) : subjectsOf(syllabus);
  const frequent = frequentOf(all);
  const chosen = {
    frequent: frequent.length > 0 ? frequent : all,
    missed: all.filter((each) => isMissed(progress, each.id, calendarAt(Date.now()).dayOf)),
    all,
  }[filter];
  const title = lesson ? t('course.revise.of', named(lesson)) : t('course.revise.title');
  const choose = (wanted: ReviseFilter): void =>
    main.getState().navigate({ screen: 'revise', filter: wanted, lesson: id });
  const remarkOn = (subject: string): string =>
    filter === 'missed' ? t('course.revise.outcome', { outcome: lastOutcome(progress, subject) ?? 'wrong' }) : '';
  const list = (isLive: boolean): JSX.Element =>
    id === null && filter === 'frequent' && frequent.length > 0 ? (
      <>
        <FrequentAnswers subjects={frequent} isLive={isLive} />
        <p>{t('course.revise.source')}</p>
      </>
    ) : (
      <Answers subjects={chosen} isByLesson={id === null} isLive={isLive} remarkOn={remarkOn} />
    );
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
        {chosen.length > 0 && (
          <Button data-testid="revise-print" onClick={() => setPrinting(true)}>
            {t('course.lesson.print.answers')}
          </Button>
        )}
      </div>
      {(filter === 'frequent' ? frequent : chosen).length === 0 && (
        <p role="status">{t('course.revise.none', { filter })}</p>
      )}
      {list(true)}
      {isPrinting && (
        <Suspense>
          <Printed {...{ title, done }}>{list(false)}</Printed>
        </Suspense>
      )}
    </Sheet>
  );
}

function Printed(props: { readonly title: string; done(): void; readonly children: JSX.Element }): JSX.Element {
  usePrint(props.done);
  return createPortal(
    <div className="study-printed" data-testid="revise-printed">
      <h1>{props.title}</h1>
      {props.children}
    </div>,
    document.body,
  );
}

interface AnswersProps {
  readonly subjects: readonly Subject[];
  readonly isByLesson: boolean;
  readonly isLive: boolean;
  remarkOn(subject: string): string;
}

function Answers({ subjects, isByLesson, isLive, remarkOn }: AnswersProps): readonly JSX.Element[] {
  const t = useWords();
  const named = useNamed();
  return subjects.map(({ id, source, lesson }, i) => (
    <Fragment key={id}>
      {isByLesson && lesson !== subjects[i - 1]?.lesson && (
        <h2 className="course-lesson">
          {/* In a PDF, the link would lead to the user's own computer. */}
          {lesson && isLive ? (
            <PlaceLink to={{ screen: 'lesson', id: lesson.id, stop: 0 }} isDetour>
              {t('course.named', named(lesson))}
            </PlaceLink>
          ) : lesson ? (
            t('course.named', named(lesson))
          ) : (
            t('course.others')
          )}
        </h2>
      )}
      <Answer source={source} Title={isByLesson ? 'h3' : 'h2'} remark={remarkOn(id)} isLive={isLive} />
    </Fragment>
  ));
}

/** The answer to one question or flash card. */
export function OneQuestion({ id }: { readonly id: string }): JSX.Element {
  const { lessons } = useCourse();
  const language = usePage((page) => page.language);
  const subject = subjectsOf({ ...useStudyFiles(), lessons }).find((each) => each.id === id);
  if (subject === undefined) return <Contents missing={{ screen: 'question', id }} />;
  return (
    <Sheet title={keyPointsIn(subject.source, language).title} lesson={subject.lesson ?? undefined}>
      <Answer source={subject.source} isLive />
    </Sheet>
  );
}
