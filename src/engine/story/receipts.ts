import type { ProtocolEntry } from '../contract/entry';
import type { Fate, Heard, Receipt, Truth } from '../contract/receipt';
import type { Past } from '../contract/story';
import { assert } from '../kernel/assert';
import type { ProcessId, RequestId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import { at } from '../kernel/vector';
import { requestLabel } from './request-label';

type Teller<P extends ProtocolTypes> = Pick<ProtocolEntry<P>, 'portrait' | 'story'>;

const heardByStatus = { pending: 'waiting', ok: 'ok', error: 'refused', unknown: 'noAnswer' } as const;

/** What the client has heard of a request at the end of `past`, and what is true of it. */
export function receiptOf<P extends ProtocolTypes>(
  past: Past<P>,
  { portrait, story }: Teller<P>,
  id: RequestId,
): Receipt {
  const asked = at(past.head.world.requests, id);
  assert(asked !== undefined, 'the run has this request');
  const { status, error, value } = portrait.outcome(asked);
  const truth: Truth = story.receipts?.truth(past, asked) ?? { fate: null };
  return withLoss({
    id,
    target: asked.target,
    name: truth.name ?? requestLabel(portrait, asked.request),
    askedAt: asked.step,
    heard: truth.isOnlyBegun ? 'begun' : heardByStatus[status],
    heardAt: asked.outcome?.step ?? null,
    answer: status === 'error' ? error : truth.isRead || truth.fate?.type === 'otherValue' ? value : null,
    fate: truth.fate,
    entry: truth.entry ?? null,
  });
}

const withLoss = (receipt: Receipt): Receipt =>
  receipt.heard === 'ok' && receipt.fate?.type === 'dropped' ? { ...receipt, fate: { type: 'lost' } } : receipt;

/** Whether a request that had taken effect, or was confirmed, is gone as a whole or in part. */
export const isLoss = (fate: Fate | null): boolean => fate?.type === 'lost' || fate?.type === 'partlyLost';

/** The receipts of the newest requests, the oldest first. */
export function lastReceipts<P extends ProtocolTypes>(
  past: Past<P>,
  entry: Teller<P>,
  count: number,
): readonly Receipt[] {
  const { requests } = past.head.world;
  const receipts: Receipt[] = [];
  for (let i = requests.length - 1; i >= 0 && receipts.length < count; i--) {
    const asked = at(requests, i);
    if (asked && !entry.story.receipts?.isSetting?.(asked.request)) receipts.push(receiptOf(past, entry, asked.id));
  }
  return receipts.reverse();
}

/** The receipt of the last call of a client that is a process, whether the user or a recipe has made it. */
export function lastCallOf<P extends ProtocolTypes>(
  past: Past<P>,
  entry: Teller<P>,
  client: ProcessId,
): Receipt | null {
  const { requests } = past.head.world;
  const own = entry.story.receipts?.lastOwnCall?.(past, client) ?? null;
  for (let i = requests.length - 1; i >= 0; i--) {
    const asked = at(requests, i);
    if (asked === undefined || (own !== null && asked.step <= own.askedAt)) break;
    if (asked.target === client) return receiptOf(past, entry, asked.id);
  }
  return own && withLoss(own);
}

export interface Tag {
  readonly sentence: Sentence;
  /** Something is blocked or broken. */
  readonly isRed: boolean;
}

const impliedBy: Partial<Record<Heard, Fate['type']>> = { ok: 'tookEffect', refused: 'dropped' };
const redFates: readonly Fate['type'][] = ['blocked', 'inconsistent', 'lost', 'partlyLost'];

/** What is true of a request. Null if that is not known, or if the answer says it already. */
export function tagOf({ heard, fate }: Pick<Receipt, 'heard' | 'fate'>): Tag | null {
  if (fate === null || fate.type === impliedBy[heard]) return null;
  const isRed = redFates.includes(fate.type) || (heard === 'refused' && fate.type === 'tookEffect');
  return { sentence: fateText(fate), isRed };
}

export const fateText = ({ type, ...values }: Fate): Sentence => ({ id: `story.fate.${type}`, values });

/** The value or the error of an answer. An error is in words, unless it has a name in a real system, such as NONODE. */
export const answerDetail = ({ heard, answer }: Pick<Receipt, 'heard' | 'answer'>): Sentence => ({
  id: heard === 'refused' ? 'story.refusal' : 'story.plain',
  values: { text: answer },
});

export const heardText = (heard: Heard): Sentence => ({ id: `story.heard.${heard}`, values: {} });
