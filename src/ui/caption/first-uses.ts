import type { Sentence } from '../../engine/kernel/describe';
import type { Scene } from '../../engine/story/telling';
import type { ToldRun } from '../../state/player/told-run';

export interface Term {
  readonly text: string;
  /** Whether the current sentence is the first with this explanation. */
  readonly isNew: boolean;
}

export const noTerm: Term = { text: '', isNew: false };

const gap = '\u2003';
/** Short explanations come together, up to this many characters. */
const mostTogether = 60;

/**
 * The explanations of terms that belong to this scene. Each term comes once. If a scene has several new ones, the next
 * scenes explain the rest. The last ones stay until the end of their chapter.
 */
export function termsAt(
  { chapters, opening }: Pick<ToldRun, 'chapters' | 'opening'>,
  present: Scene,
  textOf: (term: Sentence) => string,
): Term {
  const known = new Set<string>();
  let waiting: readonly string[] = [];
  for (const { scenes } of chapters) {
    let shown = '';
    for (const scene of scenes) {
      // Nobody has seen what comes before the opening.
      if (scene === opening) {
        known.clear();
        waiting = [];
      }
      const terms = scene.claim.terms.map(textOf);
      waiting = [...waiting, ...terms.filter((term) => !known.has(term))];
      for (const term of terms) known.add(term);
      const together = waiting.findIndex((_, i) => waiting.slice(0, i + 1).join(gap).length > mostTogether);
      const count = together < 0 ? waiting.length : Math.max(1, together);
      if (count > 0) shown = waiting.slice(0, count).join(gap);
      waiting = waiting.slice(count);
      if (scene === present) return { text: shown, isNew: count > 0 || scene === opening };
    }
  }
  return noTerm;
}
