import type { PageStore } from '../page/contract';
import type { Registry } from '../runs/registry';
import type { OpenedLesson } from '../views/course/use-course';
import type { LessonFile } from './built/built-files';
import { loadBuilt } from './built/load-built';
import { loadProtocols } from './registry';

/** Loads a shipped lesson with its own protocols, and performs it. */
export async function loadLesson(page: PageStore, id: string): Promise<OpenedLesson> {
  const [{ performShipped }, [{ lesson, questions, links }, registry]] = await Promise.all([
    import('../course/perform-lesson'),
    fetchLesson(page, id),
  ]);
  return { ...performShipped(lesson, { ...registry, questions }), links };
}

/** Rejects if the course has no such lesson. */
export async function fetchLesson(page: PageStore, id: string): Promise<readonly [LessonFile, Registry]> {
  const file = await loadBuilt(`lessons/${id}`);
  return [file, await loadProtocols(page, file.protocols)];
}
