import { entries } from '../../src/cli/entries';
import { shippedLibrary } from '../../src/cli/lesson-files';
import { oncePer } from '../../src/engine/kernel/once-per';
import type { Lesson } from '../../src/engine/lessons/lesson';
import { performLesson } from '../../src/engine/lessons/perform-lesson';

/** All tests of a worker share the runs of a shipped lesson. */
export const performedOnce = oncePer((lesson: Lesson) => performLesson(lesson, shippedLibrary(entries)));
