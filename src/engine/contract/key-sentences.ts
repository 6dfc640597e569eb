import type { Claim, StorySentence } from './story';

/** The kinds of claims that take one line while a run plays. Any other kind keeps its reason, and covers nothing. */
export type KeySentences<Kind extends string = string> = Readonly<Partial<Record<Kind, KeySentence<Kind>>>>;

export interface KeySentence<Kind extends string = string> {
  /** The routine kinds that pass without a sentence while this one shows. It must stay true during all of them. */
  readonly covers?: readonly Kind[];
  /** Narrows `covers`, for example to claims about the same write. */
  isRelated?(own: Claim, later: Claim): boolean;
  /** Whether an unusual claim only repeats the surprise that this one has told. Then `covers` applies to it too. */
  coversUnusual?(own: Claim, later: Claim): boolean;
  /** Its one line. The default is the claim without its reason. With null, the claim stays whole. */
  says?(claim: Claim): StorySentence | null;
  /** The one line of a claim with an unusual sentence, which must name the surprise. By default, such a claim stays whole. */
  saysUnusual?(claim: Claim): StorySentence | null;
  /** The whole claim stays true during what it covers. A story that ends there rests on it, and not on a routine claim. */
  readonly isOutcome?: true;
  /** Its waits and messages hurry, so that it shows about as long as it takes to read it. */
  readonly isBrief?: true;
  /**
   * Its two lines in the opening of a tab: during the first request, while the user has not acted and the claim is usual.
   * They stay until they are read, also during what the row covers. With null, the claim has its one line.
   * The claim on which the page opens shows until the first message arrives. Then the claim that has sent it follows, if it has lines.
   */
  opening?(claim: Claim): OpeningLines | null;
}

/** About 20 words together. */
export interface OpeningLines {
  /** What happens. */
  readonly says: StorySentence;
  /** What that is for. */
  readonly because: StorySentence | null;
}

/** What the page asks for when the opening of a tab has ended. It fills one button. */
export interface Invitation {
  /** The headline, and the command that the request button sends while it shows. Without this, the page asks for Kill. */
  readonly request?: { readonly says: StorySentence; readonly command: string };
  /** One short line below the headline, in place of the scenario's summary. */
  readonly because: StorySentence | null;
}

/** What a claim contributes to the election of a leader. */
export type ElectionPart = 'routine' | 'comparesLogs';
