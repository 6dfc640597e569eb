import type { Token } from '../contract/story';
import type { Translate } from '../i18n/translator';

export const isVote = (token: Pick<Token, 'form'> | undefined): boolean =>
  token?.form === 'vote' || token?.form === 'veto';

/** A label with its detail: "S3 zxid 1.2". A request for votes always comes from its candidate, so it has its name instead. */
export function longLabel(token: Token, words: Translate, isNarrow = false): string {
  const { label, name = label, detail } = token;
  return detail ? `${isVote(token) ? label : name} ${isNarrow ? detail.short : words(detail.full)}` : label;
}

/** A label with the short form of its detail: "S3 1.2". */
export const shortLabel = ({ label, detail }: Token): string => (detail ? `${label} ${detail.short}` : label);

/** The token as a single mark that has its detail in the label. */
export const asShortMark = (token: Token): Token => (token.detail ? { ...token, label: shortLabel(token) } : token);
