import { createTranslator, type Translate } from '../engine/i18n/translator';
import type { Result } from '../features/search/model/findable';
import { findablesOf } from '../features/search/model/findables';
import { search } from '../features/search/model/search';
import { indexOf } from '../features/search/model/search-index';
import type { Request } from './arguments';
import type { Answer } from './contract';
import { showProgress } from './progress';
import { loadSearchLibrary } from './search-library';

/** Prints what the search of the page finds. */
export async function find({ words, format, language }: Extract<Request, { readonly type: 'find' }>): Promise<Answer> {
  const t = createTranslator(language);
  showProgress('cli.progress.finding');
  const results = search(indexOf(findablesOf(await loadSearchLibrary(), { language, t })), words);
  const listed = results.map(({ kind, id, title, answer, isWeak }) => ({ kind, id, title, answer, isWeak }));
  const text = format === 'json' ? JSON.stringify(listed, null, 2) : asText(results, t);
  return { status: 0, output: [`${text}\n`], errors: [] };
}

function asText(results: readonly Result[], t: Translate): string {
  if (results.length === 0) return t('cli.find.nothing');
  const paragraphs = results.map(({ kind, id, stop, protocol, title, answer, isWeak }) => {
    const about = [protocol, t(`find.kind.${kind}`, { stop: stop ?? 0 }), id, ...(isWeak ? [t('find.weak')] : [])];
    const lines = [about.join(' · '), ...answer.split('\n')].filter((line) => line !== '');
    return [title, ...lines.map((line) => `  ${line}`)].join('\n');
  });
  return paragraphs.join('\n\n');
}
