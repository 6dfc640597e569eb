import type { ScenarioSource } from '../../../engine/runs/registry';
import type { Language } from '../contract';

export interface Heading {
  readonly title: string;
  readonly summary: string;
}

/**
 * Title and summary in this language, or in English. A run that answers a question has that question as its name
 * everywhere on the page. Without a title, this returns the id.
 */
export function headingIn({ id, parts: { fields } }: ScenarioSource, language: Language): Heading {
  const title = textIn(fields.question ?? fields.title, language);
  return { title: title === '' ? id : title, summary: textIn(fields.summary, language) };
}

/** Reads a text of the front matter: one for all languages, or one for each. */
function textIn(text: unknown, language: Language): string {
  if (typeof text === 'string') return text;
  const texts = new Map<string, unknown>(Object.entries(text ?? {}));
  return String(texts.get(language) ?? texts.get('en') ?? '');
}
