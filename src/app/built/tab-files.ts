import type { LanguageTag } from '../../engine/i18n/languages';
import { createTranslator } from '../../engine/i18n/translator';
import { byLesson } from '../../engine/lessons/contents';
import { inLanguage } from '../../engine/lessons/lesson-text';
import { groupOf, scriptOf } from '../../engine/runs/opening';
import { type OfferedRun, type ProtocolTab, type TabRuns, variantKeyOf } from '../../engine/runs/protocol-tab';
import type { Library } from '../../features/search/model/library';
import { headingIn } from '../../state/player/story/heading';
import { protocolTabs } from '../protocol-tabs';
import type { TabFiles } from './built-files';

type Shipped = Pick<Library, 'entries' | 'scenarios' | 'lessons'>;

/** The subject of a run is its lesson. If a lesson has more runs than this, or all of them, the tab goes by their groups. */
const mostInLesson = 20;

/** What the menus of the header offer for each tab. */
export function tabFiles(library: Shipped): TabFiles {
  const fileIn = (language: LanguageTag): Readonly<Record<string, TabRuns>> =>
    Object.fromEntries(protocolTabs.map((tab) => [tab.name, runsOf(tab, library, language)]));
  return { 'tabs-en': fileIn('en'), 'tabs-zh-CN': fileIn('zh-CN') };
}

function runsOf(tab: ProtocolTab, { entries, scenarios, lessons }: Shipped, language: LanguageTag): TabRuns {
  const t = createTranslator(language);
  const runs = scenarios.flatMap((source) => {
    const script = scriptOf(source, entries);
    if (!script || !tab.protocols.includes(script.entry.protocol.id)) return [];
    const { entry, setup } = script;
    const variant = entry.portrait.variant(setup);
    const name = t(variant ?? `${entry.portrait.catalogue}.name.${entry.protocol.id}`);
    const { title } = headingIn(source, language);
    const group = groupOf(source, { entries });
    return [{ id: source.id, title, group, remark: variant ? name : '', name, key: variantKeyOf(entry, setup) }];
  });
  const named = (ids: readonly string[]): typeof runs => ids.flatMap((id) => runs.filter((run) => run.id === id));
  const offered = ({ id, title, remark }: OfferedRun): OfferedRun => ({ id, title, remark });
  const best = named([tab.healthyRun, ...(tab.bestRuns ?? [])]);
  const others = runs.filter((run) => !best.includes(run));
  const inLessons = byLesson('run', others, lessons).map(({ lesson, members }) => ({
    title: lesson === null ? t('course.others') : inLanguage(lesson.title, language),
    runs: members.map(offered),
  }));
  const inGroups = [...new Set(others.map(({ group }) => group))].map((id) => ({
    title: t(id),
    runs: others.filter(({ group }) => group === id).map(offered),
  }));
  const fitsLessons = inLessons.length > 1 && inLessons.every((subject) => subject.runs.length <= mostInLesson);
  return {
    variants: named(tab.variants.length > 0 ? [tab.healthyRun, ...tab.variants] : []).map(({ id, key, name }) => ({
      id,
      key,
      name,
    })),
    best: best.map(offered),
    subjects: fitsLessons ? inLessons : inGroups,
  };
}
