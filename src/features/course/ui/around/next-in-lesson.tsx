import { type JSX, use } from 'react';
import { useStore } from 'zustand';
import type { LessonTopics } from '../../../../engine/contract/lesson-topics';
import { useWords } from '../../../../engine/i18n/use-words';
import type { ListedLesson } from '../../../../engine/lessons/lesson';
import { inLanguage } from '../../../../engine/lessons/lesson-text';
import type { Workshop } from '../../../../state/page/compare/second-run';
import { openLink } from '../../../../state/page/open-link';
import { usePage, usePageStore } from '../../../../state/page/use-page';
import { isChanged } from '../../../../state/player/branches/branches';
import { lessonAfterAct } from '../../../../state/player/story/lesson-after-act';
import { usePlayer, usePlayerStore } from '../../../../state/player/use-player';
import { RowButton } from '../../../../ui/caption/next-question';
import type { StudyStore } from '../../../practice/ui/study-store';
import { stepAfter, stepInto } from '../../model/reading-on';
import type { Practised } from '../use-course';

interface NextInLessonProps {
  readonly lessons: readonly ListedLesson[];
  /** For each protocol. */
  readonly topics: Readonly<Record<string, LessonTopics>>;
  readonly store: StudyStore;
  practise(practised: Practised): void;
  /** Loads every protocol. See `lateData`. */
  lateWorkshop(): Promise<Workshop>;
}

/** The button at the end of a shipped run that leads on in its lesson. After an act of the user, it leads to the lesson about that. */
export function NextInLesson({
  lessons,
  topics,
  store,
  practise,
  lateWorkshop,
}: NextInLessonProps): JSX.Element | null {
  const t = useWords();
  const page = usePageStore();
  const language = usePage((state) => state.language);
  const run = usePage(({ where }) => where.scenario.id);
  const player = usePlayerStore();
  // Two runs have one button, after the second.
  const isLast = usePage(({ where }) => where.pair === null || where.pair.runs[1] === player);
  const progress = useStore(store, (state) => state.progress);
  const isOwn = usePlayer(isChanged);
  const fitting = usePlayer((state) => (isOwn ? lessonAfterAct(state, topics) : null));
  const lesson = lessons.find(({ id }) => id === fitting);
  const step = isOwn
    ? lesson && stepInto(lesson, progress)
    : stepAfter(run, lessons, progress, () => use(lateWorkshop()).registry.scenarios);
  if (!step || !isLast) return null;
  const { id } = step.lesson;
  const take = async (): Promise<void> => {
    if (step.kind === 'run') openLink(page, step, await lateWorkshop());
    else if (step.kind === 'practise') practise({ lesson: id });
    else page.getState().navigate({ screen: 'lesson', id, stop: step.stop });
  };
  const text = t(`course.onward.${step.kind}`, { title: inLanguage(step.lesson.title, language) });
  return <RowButton text={text} name="next-in-lesson" isQuiet onClick={take} />;
}
