// After `wipe`, `forget` or `with voters`, a story states and does not explain. Its usual reasons rest on intact disks and on quorums that meet.

import { hasBrokenAssumption } from '../../../engine/contract/broken-assumptions';
import type { KeySentence } from '../../../engine/contract/key-sentences';
import type { Claim, Past, Story, StorySentence } from '../../../engine/contract/story';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';

/** What a protocol can still say then, by the ids of its texts. */
export interface ProvedTexts {
  /** These say what a process does or has, what the model has recorded, or what the state shows. Any other reason or key sentence is left out. */
  readonly kept: readonly string[];
  /** The headlines that predict or explain, each with a text that only states. With null, the claim is left out. */
  readonly headlines?: Readonly<Record<string, string | null>>;
}

/** The ids with these endings, which have white space between them. */
export const textIds = (prefix: string, endings: string): readonly string[] =>
  endings
    .trim()
    .split(/\s+/)
    .map((ending) => prefix + ending);

export const sharedReasons = textIds(
  'story.',
  `act.start.because act.crash.because act.die.because act.pause.because act.resume.because act.wipe.because
  act.partition.because act.cut.because act.heal.because act.byHand.because act.message act.request.paused
  act.request.down inVain.act.forget.because restored.because resent.because waits.because waits.reason replaced.reason
  copy.because`,
);

export function withOnlyProved<P extends ProtocolTypes>(story: Story<P>, texts: ProvedTexts): Story<P> {
  const { headlines = {} } = texts;
  const kept = new Set([...sharedReasons, ...texts.kept]);
  const proved = (reason: StorySentence | null): StorySentence | null =>
    reason !== null && kept.has(reason.id) ? reason : null;
  const stated = <Kind extends string>(claim: Claim<Kind>): Claim<Kind> => ({
    ...claim,
    says: { ...claim.says, id: headlines[claim.says.id] ?? claim.says.id },
    because: proved(claim.because),
    terms: claim.terms.filter(({ isMomentary }) => !isMomentary),
    statesOnly: true,
  });
  const withProvedReason = <T extends Pick<Claim, 'because'> | null>(past: Past<P>, told: T): T =>
    told !== null && hasBrokenAssumption(past) ? { ...told, because: proved(told.because) } : told;
  // Without its key sentence, a claim stays whole and covers no others.
  const provedLine =
    (line: NonNullable<KeySentence['says']>) =>
    (claim: Claim): StorySentence | null => {
      const says = line(claim);
      return claim.statesOnly && says !== claim.says ? proved(says) : says;
    };
  const provedRow = (row: KeySentence = {}): KeySentence => ({
    ...row,
    ...(row.says && { says: provedLine(row.says) }),
    ...(row.saysUnusual && { saysUnusual: provedLine(row.saysUnusual) }),
  });
  const { elections } = story;
  return {
    ...story,
    claims(past) {
      const all = story.claims(past);
      return hasBrokenAssumption(past) ? all.filter(({ says }) => headlines[says.id] !== null).map(stated) : all;
    },
    waiting(past) {
      const wait = story.waiting?.(past) ?? null;
      return wait !== null && hasBrokenAssumption(past) ? { ...wait, claim: stated(wait.claim) } : wait;
    },
    keySentences: (setup) =>
      Object.fromEntries(
        Object.entries(story.keySentences?.(setup) ?? {}).map(([kind, row]) => [kind, provedRow(row)]),
      ),
    result: (past, lastClaim) => withProvedReason(past, story.result?.(past, lastClaim) ?? null),
    ...(elections && {
      elections: { ...elections, result: (past, win) => withProvedReason(past, elections.result(past, win)) },
    }),
  };
}
