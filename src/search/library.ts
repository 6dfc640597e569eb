import type { Lesson } from '../course/lesson';
import type { Translate } from '../i18n/translator';
import type { SearchHints, Tool } from '../kernel/search-hints';
import type { Registry } from '../runs/registry';
import type { Background } from '../study/background';
import type { Question } from '../study/question';

/** Everything that the search looks through. */
export interface Library extends Registry {
  readonly tools: readonly Tool[];
  readonly lessons: readonly Lesson[];
  readonly questions: readonly Question[];
  readonly pages: readonly Background[];
  readonly hints: readonly SearchHints[];
}

/** The language in which the results are shown. */
export interface Reader {
  readonly language: string;
  readonly t: Translate;
}
