import type { Question } from '../contract/describe';
import type { Instant } from '../kernel/ids';
import { isSameSentence, type Sentence } from '../kernel/sentence';
import { slice } from '../kernel/vector';
import type { Telling } from './telling';

/** A sentence that the page has said about the current run, and its reason. Nothing else answers "Why did S5 win?" */
export interface Said extends Question {
  readonly at: Instant;
  readonly because: Sentence | null;
}

/** Newest first. A sentence that only gets another reason counts once. */
export const saidUntil = (now: Instant, { scenes }: Telling): readonly Said[] =>
  [...slice(scenes)]
    .filter(({ at, claim }, i, all) => at <= now && !isSameSentence(claim.says, all[i - 1]?.claim.says))
    .reverse()
    .map(({ step, at, claim: { says, because } }) => ({
      ...{ kind: `said ${step}`, about: { type: 'whole' }, asked: says, at, because },
    }));
