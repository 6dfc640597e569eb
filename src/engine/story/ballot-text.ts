import type { Token } from '../kernel/story';

/** A ballot with a caption asks for votes, and is no vote itself. */
export const isVote = (token: Token | undefined): boolean => token?.form === 'ballot' && token.caption === undefined;

/** What stands before the detail of a ballot: "vote S3". A request always comes from its candidate, so it has only its name. */
export const ballotTitle = (token: Token): string =>
  isVote(token) ? `${token.name ?? ''} ${token.label}`.trim() : (token.name ?? token.label);

/** A label with the short form of its detail: "S3 · 1.2". */
export const shortLabel = ({ label, detail }: Token): string => (detail ? `${label} · ${detail.short}` : label);

/** The token as a single mark that has its detail in the label. */
export const asShortMark = (token: Token): Token => (token.detail ? { ...token, label: shortLabel(token) } : token);
