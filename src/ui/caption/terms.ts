import type { Translate } from '../../engine/i18n/translator';
import type { Term } from '../../engine/kernel/story';
import type { Scene } from '../../engine/story/telling';

/** A word of a text that has an explanation. */
export interface TermUse {
  readonly start: number;
  readonly word: string;
  readonly term: Term;
}

/** The terms of the present scene, then those of the earlier ones that are still true, then `always`. Each comes once. */
export function termsAt(scenes: readonly Scene[], present: Scene, always: readonly Term[]): readonly Term[] {
  const earlier = scenes
    .flatMap(({ step, claim }) => (step <= present.step ? claim.terms : []))
    .filter(({ isMomentary }) => !isMomentary);
  const byId = new Map<string, Term>();
  for (const term of [...present.claim.terms, ...earlier, ...always]) if (!byId.has(term.id)) byId.set(term.id, term);
  return [...byId.values()];
}

/** The words that a term explains. A term about the picture has none. */
export const wordsOf = ({ id }: Term, t: Translate): readonly string[] =>
  t({ id: `${id}.words`, values: {}, defaultText: '' }).match(/[^|]+/g) ?? [];

/** The first use of each term, from left to right. Quotations, paths and parts of longer words do not count. */
export function findTerms(text: string, terms: readonly Term[], t: Translate): readonly TermUse[] {
  const prose = text.replace(/“[^”]*”|"[^"]*"|\/[^\s，。]+/g, (value) => ' '.repeat(value.length));
  const uses: TermUse[] = [];
  for (const term of terms) {
    const patterns = wordsOf(term, t).map((word) => (/^\w/.test(word) ? `\\b${word}\\b` : word));
    const found = patterns.length === 0 ? null : new RegExp(patterns.join('|'), 'i').exec(prose);
    if (found !== null && uses.every(({ start }) => start !== found.index))
      uses.push({ start: found.index, word: found[0], term });
  }
  return uses.sort((a, b) => a.start - b.start);
}
