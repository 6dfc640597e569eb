import { use, useMemo } from 'react';
import { lateData } from '../../../ui/late/late';
import { type Library, needsArchive, type Task } from '../model/task';
import { type Study, useStudy } from './use-study';

const loadReader = async () => (await import('../../../engine/scenario/front-matter')).cutScenario;
const lateReader = lateData(loadReader);

/** What these tasks are posed from. The view waits for the archive and for the reader of scenarios, if one of them needs that. */
export function useLibraryFor(tasks: readonly Task[]): Library {
  const study = useStudy();
  const archive = lacksArchive(study, tasks) ? use(study.lateArchive()) : study.archive;
  const cutScenario = lacksReader(study, tasks) ? use(lateReader('')) : study.cutScenario;
  return useMemo(() => ({ ...study, archive, cutScenario }), [study, archive, cutScenario]);
}

/** The same for an action. If something does not load, it shows a notice and returns null. */
export async function libraryFor(study: Study, tasks: readonly Task[]): Promise<Library | null> {
  try {
    const archive = lacksArchive(study, tasks) ? await study.loadArchive() : study.archive;
    return { ...study, archive, cutScenario: lacksReader(study, tasks) ? await loadReader() : study.cutScenario };
  } catch {
    study.store.setState({ notice: { id: 'study.noArchive', values: {}, isError: true } });
    return null;
  }
}

const lacksArchive = ({ archive, questions }: Library, tasks: readonly Task[]): boolean =>
  archive === undefined && needsArchive(tasks, questions);

const lacksReader = ({ cutScenario }: Library, tasks: readonly Task[]): boolean =>
  cutScenario === undefined && tasks.some(({ scenario }) => scenario !== undefined);
