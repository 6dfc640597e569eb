import type { Term } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import type { Scene } from '../../engine/story/telling';

/** A word of a text that has an explanation. */
export interface TermUse {
  readonly start: number;
  readonly word: string;
  readonly term: Term;
}

/** `always`, then the terms of the present scene, then those of the earlier ones that are still true. Each comes once. */
export function termsAt(scenes: readonly Scene[], present: Scene, always: readonly Term[]): readonly Term[] {
  const earlier = scenes
    .flatMap(({ step, claim }) => (step <= present.step ? claim.terms : []))
    .filter(({ isMomentary }) => !isMomentary);
  const byId = new Map<string, Term>();
  for (const term of [...always, ...present.claim.terms, ...earlier]) if (!byId.has(term.id)) byId.set(term.id, term);
  return [...byId.values()];
}

/** The first use of each term, from left to right. Quotations, paths and parts of longer words do not count. */
export function findTerms(text: string, terms: readonly Term[], t: Translate): readonly TermUse[] {
  const prose = text.replace(/“[^”]*”|"[^"]*"|\/[^\s，。]+/g, (value) => ' '.repeat(value.length));
  const uses: TermUse[] = [];
  for (const term of terms) {
    if (term.wordsId === undefined) continue;
    const patterns = t(term.wordsId)
      .split('|')
      .map((word) => (/^\w/.test(word) ? `\\b${word}\\b` : word));
    const found = new RegExp(patterns.join('|'), 'i').exec(prose);
    if (found !== null && uses.every(({ start }) => start !== found.index))
      uses.push({ start: found.index, word: found[0], term });
  }
  return uses.sort((a, b) => a.start - b.start);
}
