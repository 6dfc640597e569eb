import { use, useMemo } from 'react';
import { lateData } from '../../../ui/late/late';
import { isOwn, type Library, needsArchive, type Task } from '../model/task';
import { type Study, useStudy } from './use-study';

const loadReader = async () => (await import('../../../engine/scenario/front-matter')).cutScenario;
const lateReader = lateData(loadReader);
const loadPoser = async () => (await import('../model/pose-own-task')).poseOwnTask;
const latePoser = lateData(loadPoser);

/** What these tasks are posed from. The view waits for the archive and for the readers of scenarios and lessons, if one of them needs that. */
export function useLibraryFor(tasks: readonly Task[]): Library {
  const study = useStudy();
  const archive = lacksArchive(study, tasks) ? use(study.lateArchive()) : study.archive;
  const cutScenario = lacksReader(study, tasks) ? use(lateReader('')) : study.cutScenario;
  const poseOwnTask = tasks.some(isOwn) ? use(latePoser('')) : undefined;
  return useMemo(() => ({ ...study, archive, cutScenario, poseOwnTask }), [study, archive, cutScenario, poseOwnTask]);
}

/** The same for an action. If something does not load, it shows a notice and returns null. */
export async function libraryFor(study: Study, tasks: readonly Task[]): Promise<Library | null> {
  try {
    const archive = lacksArchive(study, tasks) ? await study.loadArchive() : study.archive;
    const cutScenario = lacksReader(study, tasks) ? await loadReader() : study.cutScenario;
    return { ...study, archive, cutScenario, poseOwnTask: tasks.some(isOwn) ? await loadPoser() : undefined };
  } catch {
    study.store.setState({ notice: { id: 'study.noArchive', values: {}, isError: true } });
    return null;
  }
}

const lacksArchive = ({ archive, questions }: Library, tasks: readonly Task[]): boolean =>
  archive === undefined && needsArchive(tasks, questions);

const lacksReader = ({ cutScenario }: Library, tasks: readonly Task[]): boolean =>
  cutScenario === undefined && tasks.some(({ scenario }) => scenario !== undefined);
