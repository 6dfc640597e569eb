import type { Receipt } from '../../engine/contract/receipt';
import type { Sentence } from '../../engine/kernel/sentence';
import { heardText } from '../../engine/story/receipts';

/** A request or an answer on the client's wire. */
export interface Trip {
  readonly label: Sentence;
  readonly isAnswer: boolean;
}

/** What has passed between the client and the server of its newest request after a step. */
export function tripsSince(step: number, receipts: readonly Receipt[]): readonly Trip[] {
  const newest = receipts.at(-1);
  if (newest === undefined) return [];
  // A crash point skips the end of the request before it, whose OK would seem to answer the new one.
  const since = Math.max(step, newest.askedAt - 1);
  const answered = receipts.findLast(
    ({ target, heard, heardAt }) => target === newest.target && heard !== 'noAnswer' && (heardAt ?? since) > since,
  );
  return [
    ...(newest.askedAt > step ? [{ label: newest.name, isAnswer: false }] : []),
    ...(answered ? [{ label: heardText(answered.heard), isAnswer: true }] : []),
  ];
}
