import { useMemo } from 'react';
import type { Tally, Term } from '../../engine/contract/story';
import { wordTerm } from '../../engine/contract/word-term';
import { withoutValues } from '../../engine/i18n/translator';
import { useWords } from '../../engine/i18n/use-words';
import type { Sentence } from '../../engine/kernel/sentence';
import { toArray } from '../../engine/kernel/vector';
import { isNote } from '../../engine/narration/notes';
import type { Scene } from '../../engine/story/telling';
import { usePlayer } from '../../state/player/use-player';
import { useReason } from '../actions/by-hand/use-reason';
import { useToldRun } from '../layout/use-story';
import type { Saying } from '../stage/saying';
import { majorityOf } from './quorum-note';
import { findTerms, type TermUse, termsAt } from './terms';

/** Everything that the page can explain at a scene. */
export function useTerms(scene: Scene, tally: Tally | null): readonly Term[] {
  const { scenes } = useToldRun().telling;
  const always = usePlayer(({ entry }) => entry.story.terms);
  const terms = useMemo(() => termsAt(toArray(scenes), scene, always ?? []), [scenes, scene, always]);
  const majority = majorityOf(tally);
  return majority === null ? terms : [...terms, wordTerm(majority)];
}

export type TermUses = Readonly<Record<'claim' | 'reason', readonly TermUse[]>>;

/** Where the claim and the reason of a scene use terms. A value is never a term, because a user may have typed it. */
export function useTermUses(scene: Scene, { claim, reason }: Saying, terms: readonly Term[]): TermUses {
  const t = useWords();
  const language = usePlayer((state) => state.language);
  const because = useReason(scene);
  // The whole text of a note is one value.
  const proseOf = (said: Sentence): string => (isNote(scene.claim) ? t(said) : withoutValues(language, said));
  // A phone moves the end of a long claim into the reason. A run by hand can replace the reason.
  const prose = [scene.claim.says, ...(because ? [because] : [])].map(proseOf).join(' ');
  const usesIn = (shown: string, part: string): readonly TermUse[] =>
    findTerms(part, terms, t).filter(({ start, word }) => shown.startsWith(word, start));
  return { claim: usesIn(claim, prose), reason: usesIn(reason, prose.slice(-reason.length)) };
}
