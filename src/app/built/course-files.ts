import { bugsText, protocolName, ruleText } from '../../engine/findings/words';
import { type LanguageTag, languages } from '../../engine/i18n/languages';
import { createTranslator } from '../../engine/i18n/translator';
import { withDrawableCharts } from '../../engine/lessons/check-charts';
import { listedIn } from '../../engine/lessons/contents';
import { flashCardsOf } from '../../engine/lessons/flash-cards';
import { type Lesson, type Part, parts, type Stop, type StopName } from '../../engine/lessons/lesson';
import { inLanguage } from '../../engine/lessons/lesson-text';
import { openingsOf, questionsOf } from '../../engine/lessons/openings';
import type { Background } from '../../engine/questions/background';
import { type Question, textsOf } from '../../engine/questions/question';
import type { ScenarioSource } from '../../engine/runs/registry';
import type { LinkGroup, LinkText } from '../../features/course/ui/use-course';
import { subjectsOf } from '../../features/practice/model/subjects';
import type { Library } from '../../features/search/model/library';
import type { Strip } from '../../ui/views/time/strip';
import { protocolsOf } from '../protocols-of';
import type { CourseFiles, LessonFile } from './built-files';
import { builtStrip } from './built-strip';
import { listedRuns } from './search-files';

/** The contents of the course, and for each lesson all that it shows. `homes` names the package of each scenario. */
export function courseFiles(library: Library, homes: ReadonlyMap<string, string>): CourseFiles {
  const { lessons, questions } = library;
  const cards = lessons.flatMap(flashCardsOf);
  const linkable = languages.map((language) => ({ language, groups: allLinks(library, language) }));
  const fileOf = (lesson: Lesson): LessonFile => {
    const shown = questionsOf(lesson.stops);
    const own = (groups: readonly LinkGroup[]): readonly LinkGroup[] =>
      groups
        .map(({ kind, links }) => ({ kind, links: listedIn(lesson, kind, links, lessons) }))
        .filter(({ links }) => links.length > 0);
    return {
      lesson: withDrawableCharts(lesson, library.entries),
      protocols: protocolsOf(openingsOf(lesson.stops), homes),
      questions: questions.filter(({ id }) => shown.includes(id)),
      links: Object.fromEntries(linkable.map(({ language, groups }) => [language, own(groups)])),
    };
  };
  return {
    ...Object.fromEntries(lessons.map((lesson) => [`lessons/${lesson.id}`, fileOf(lesson)])),
    cards,
    outline: {
      lessons: lessons.map(({ stops, sources: _sources, ...head }) => ({
        ...head,
        questionStops: questionStopsOf(stops),
      })),
      questions: questions.map(({ id, edition }) => ({ id, edition })),
      subjects: subjectsOf({ questions, cards, lessons }).map(({ id, part, rank }) => ({ id, part, rank })),
      strips: Object.fromEntries(parts.map((part) => [part, stripOfPart(part, library)])),
    },
  };
}

const questionStopsOf = (stops: readonly Stop[]): Readonly<Record<string, StopName>> =>
  Object.fromEntries(stops.flatMap((stop) => questionsOf([stop]).map((question) => [question, stop.id ?? 0])));

/** Of its runs, it shows the one that the entrance offers first. */
function stripOfPart(part: Part, library: Library): Strip | null {
  const { lessons, scenarios } = library;
  const placeOf = ({ parts }: ScenarioSource): number => Number(parts.fields.entrance ?? 99);
  const [run] = lessons
    .filter((lesson) => lesson.part === part)
    .flatMap((lesson) => listedIn(lesson, 'run', scenarios, lessons))
    .toSorted((a, b) => placeOf(a) - placeOf(b));
  return run === undefined ? null : builtStrip(run, library);
}

/** Everything that a lesson can list under “Go deeper”. */
function allLinks(library: Library, language: LanguageTag): readonly LinkGroup[] {
  const t = createTranslator(language);
  const titled = (file: Question | Background): LinkText => ({
    id: file.id,
    title: inLanguage(textsOf(file, 'title') ?? {}, language),
    remark: '',
  });
  const rules = library.entries.flatMap((entry) =>
    entry.protocol.rules
      .filter(({ isSwitch }) => isSwitch)
      .map(({ id }) => ({
        id: `${entry.protocol.id}/${id}`,
        title: t(ruleText(entry, id)),
        remark: bugsText(entry, [id], t) || t(protocolName(entry)),
      })),
  );
  return [
    {
      kind: 'run',
      links: listedRuns(library, language).map(({ id, title, variant }) => ({ id, title, remark: variant })),
    },
    { kind: 'question', links: library.questions.map(titled) },
    { kind: 'background', links: library.pages.map(titled) },
    { kind: 'rule', links: rules },
  ];
}
