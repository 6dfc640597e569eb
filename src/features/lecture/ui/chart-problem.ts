import type { LanguageTag } from '../../../engine/i18n/languages';
import { loadExperimentTexts } from '../../../engine/i18n/load-experiment-texts';
import type { PerformedLesson } from '../../../engine/lessons/perform-lesson';
import type { Library } from '../../../engine/lessons/staging';
import type { Diagnostic } from '../../../engine/scenario/problem';
import { inParts } from '../../../ui/hooks/in-parts';

/** The first chart of a file that cannot be drawn, or null. The experiments load only if the file has a chart. */
export async function chartProblem(
  lesson: PerformedLesson,
  { entries }: Library,
  language: LanguageTag,
): Promise<Diagnostic | null> {
  if (!lesson.stops.some(({ chart }) => chart)) return null;
  const [{ checkCharts }] = await Promise.all([
    import('../../../engine/lessons/check-charts'),
    loadExperimentTexts(language),
  ]);
  return inParts(checkCharts(lesson, entries));
}
