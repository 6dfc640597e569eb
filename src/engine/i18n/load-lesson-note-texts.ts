import type { LanguageTag } from './languages';
import { loadWith, type TextSource } from './load-texts';

const source: TextSource = {
  en: async () => ({ 'lesson-notes': (await import('./en/lesson-notes.json')).default }),
  'zh-CN': async () => ({ 'lesson-notes': (await import('./zh-CN/lesson-notes.json')).default }),
};

/** The notes for the author of a lesson load only with the user's lectures. */
export const loadLessonNoteTexts = (language: LanguageTag): Promise<void> => loadWith(source, language);
