import { type JSX, useCallback, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { PerformedLesson } from '../../../../engine/lessons/perform-lesson';
import { usePage } from '../../../../state/page/use-page';
import type { HeaderTool } from '../../../../ui/header/tools';
import { useWhenLoaded } from '../../../../ui/late/use-when-loaded';
import { usePagePrinter } from '../pdf/printed-pages';
import { useCourse } from '../use-course';

/** Print the lesson with its answers, or without. The caller must render `output`. */
export function usePrintTools(lesson: PerformedLesson): {
  readonly tools: readonly HeaderTool[];
  readonly output: JSX.Element;
} {
  const t = useWords();
  const [printed, print] = useState<JSX.Element | null>(null);
  const language = usePage((page) => page.language);
  const { whenLoaded } = useWhenLoaded();
  const { clock, loadedRegistry } = useCourse();
  const { progress, loadPages } = usePagePrinter(lesson);
  const done = useCallback(() => print(null), []);
  const start = (hasAnswers: boolean): void => {
    const handout = import('./printed-lesson').then(({ loadHandout }) =>
      loadHandout(lesson, hasAnswers, { language, clock, registry: loadedRegistry() }),
    );
    whenLoaded(Promise.all([handout, loadPages()]), ([Handout, pages]) => print(<Handout pages={pages} done={done} />));
  };
  const tools = (['answers', 'questions'] as const).map((what) => ({
    id: `lesson-print-${what}`,
    label: t(`course.lesson.print.${what}`),
    act: () => start(what === 'answers'),
  }));
  const output = (
    <>
      {progress && <span>{t('course.pdf.printing', progress)}</span>}
      {printed}
    </>
  );
  return { tools, output };
}
