import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ProtocolEntry } from '../engine/contract/entry';
import { inOrder } from '../engine/lessons/contents';
import { courseHome } from '../engine/lessons/home';
import type { Lesson } from '../engine/lessons/lesson';
import { readLesson } from '../engine/lessons/read-lesson';
import type { Library } from '../engine/lessons/staging';
import { packages } from '../protocols/packages';
import { oncePerFile, type Shipped, shippedScenarios } from './shipped';
import { cutShipped, shippedQuestions } from './study-files';

/** The lessons of each protocol, and those about several. */
export const shippedLessonFiles = (): readonly Shipped[] =>
  [...packages.map(({ home }) => new URL('lessons', home)), new URL('lessons', courseHome)].flatMap((url) => {
    const folder = fileURLToPath(url);
    const files = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith('.md')) : [];
    return files.map((file) => ({ id: file.replace(/\.md$/, ''), path: join(folder, file) }));
  });

export const readShippedLesson = oncePerFile(({ id, path }, text): Lesson => {
  const read = readLesson({ file: `${id}.md`, text });
  if (!read.ok) throw new Error(`${path}:${read.problem.line}: cannot read ${read.problem.found}`);
  return read.value;
});

export const shippedLessons = (): readonly Lesson[] => inOrder(shippedLessonFiles().map(readShippedLesson));

/** All that is shipped. It reads a scenario only when a lesson opens it. */
export const shippedLibrary = (entries: readonly ProtocolEntry[]): Library => ({
  entries,
  questions: shippedQuestions(),
  scenarios: shippedScenarios().map((file) => ({
    id: file.id,
    get parts() {
      return cutShipped(file).parts;
    },
  })),
});
