import type { Registry } from '../engine/runs/registry';
import type { OpenedLesson } from '../features/course/ui/use-course';
import type { PageStore } from '../state/page/contract';
import type { LessonFile } from './built/built-files';
import { loadBuilt } from './built/load-built';
import { loadProtocols } from './registry';

/** Loads a shipped lesson with its own protocols, and performs it. */
export async function loadLesson(page: PageStore, id: string): Promise<OpenedLesson> {
  const [{ performShipped }, [{ lesson, questions, links }, registry]] = await Promise.all([
    import('../engine/lessons/perform-lesson'),
    fetchLesson(page, id),
  ]);
  return { ...performShipped(lesson, { ...registry, questions }), links };
}

/** Rejects if the course has no such lesson. */
export async function fetchLesson(page: PageStore, id: string): Promise<readonly [LessonFile, Registry]> {
  const file = await loadBuilt(`lessons/${id}`);
  return [file, await loadProtocols(page, file.protocols)];
}
