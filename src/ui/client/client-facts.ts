import type { ProtocolEntry } from '../../engine/contract/entry';
import type { Receipt } from '../../engine/contract/receipt';
import { lifeOf } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import type { Instant, ProcessId } from '../../engine/kernel/ids';
import { positionOf, processOf } from '../../engine/kernel/world';
import type { AnyTrace } from '../../engine/runs/any-trace';
import { facesIn } from '../../engine/story/faces-in';
import { type Outage, outageOf, outageText } from '../../engine/story/outage';
import {
  answerDetail,
  fateText,
  heardText,
  isLoss,
  lastCallOf,
  lastReceipts,
  tagOf,
} from '../../engine/story/receipts';
import type { Telling } from '../../engine/story/telling';

export interface WireEnd {
  readonly id: ProcessId;
  readonly isDown: boolean;
  /** Its card has neither a disk nor a footer, so it can end above the others. */
  readonly isShort: boolean;
}

/** All that the client shows at one step. */
export interface ClientFacts {
  /** The oldest first. */
  readonly receipts: readonly Receipt[];
  /** The clients are cards of the row, and each has only the receipt of its last call. */
  readonly isInRow: boolean;
  /** Where the wire leads. */
  readonly server: WireEnd | null;
  /** Where the newest request has gone, if the wire leads elsewhere. */
  readonly lastServer: WireEnd | null;
  readonly outage: Outage | null;
}

/** The list has them all, and the alarm watches them all. */
const keptReceipts = 12;

interface Surroundings {
  /** While a question is open, the fates and the outage would give its answer away. */
  readonly isAsking: boolean;
  /** Without cards there is no wire, and one client has the requests of all. */
  readonly hasCards: boolean;
  /** Where the next request will go. Without it, the user can send none, and the wire follows the newest one. */
  readonly next?: ProcessId | null | undefined;
  /** The reason below the headline names the outage. */
  readonly isOutageTold?: boolean;
}

export function clientFacts(
  past: AnyTrace,
  entry: ProtocolEntry,
  telling: Telling,
  { isAsking, hasCards, next, isOutageTold }: Surroundings,
): ClientFacts {
  const { world } = past.head;
  const clients = world.processes.filter(({ kind }) => kind === 'client').map(({ id }) => id);
  const isInRow = hasCards && clients.length > 0;
  const receipts = isInRow ? lastCalls(past, entry, clients) : lastReceipts(past, entry, keptReceipts);
  const last = receipts.at(-1)?.target ?? null;
  const wired = next === undefined ? (last ?? entry.story.buttons?.leader(world) ?? null) : next;
  const endAt = (id: ProcessId | null): WireEnd | null => {
    const server = id === null || isInRow || !hasCards ? undefined : processOf(world, id);
    if (server === undefined) return null;
    const isShort =
      entry.story.place(server, world).kept === null &&
      !facesIn(world, entry.story, past)[positionOf(world, server.id)]?.footer;
    return { id: server.id, isDown: ['down', 'off'].includes(lifeOf(server)), isShort };
  };
  return {
    receipts: isAsking ? receipts.map((receipt) => ({ ...receipt, fate: null })) : receipts,
    isInRow,
    server: endAt(wired),
    lastServer: last === wired ? null : endAt(last),
    outage: isAsking || isOutageTold ? null : outageOf(past, entry, telling),
  };
}

/** Write goes straight to a server if no client has a session. */
function lastCalls(past: AnyTrace, entry: ProtocolEntry, clients: readonly ProcessId[]): readonly Receipt[] {
  const direct = lastReceipts(past, entry, 1).filter(({ target }) => !clients.includes(target));
  const calls = clients.flatMap((id) => lastCallOf(past, entry, id) ?? []);
  return [...direct, ...calls].sort((a, b) => a.askedAt - b.askedAt);
}

/** What the client has heard, with the value or the error. */
export const answerText = ({ heard, answer }: Receipt, t: Translate): string =>
  answer
    ? t('story.client.pair', { name: t(heardText(heard)), value: t(answerDetail({ heard, answer })) })
    : t(heardText(heard));

/** A whole receipt in one line, for the list and for a screen reader. */
export function describeReceipt(receipt: Receipt, t: Translate): string {
  const heard = t('story.client.pair', { name: t(receipt.name), value: answerText(receipt, t) });
  const tag = tagOf(receipt);
  return tag === null ? heard : t('story.client.fate', { heard, fate: t(tag.sentence) });
}

export interface Note {
  readonly label: string;
  readonly value: string;
  readonly isRed: boolean;
}

/** The newest receipt, those that wait, and those that have got an answer with a tag since the newest request. */
export function currentReceipts(receipts: readonly Receipt[]): readonly Receipt[] {
  const newest = receipts.at(-1);
  return receipts.filter(
    (each) =>
      each === newest || each.heardAt === null || (tagOf(each) !== null && each.heardAt > (newest?.askedAt ?? 0)),
  );
}

/** The outage. The alarm about a lost write replaces it, unless that receipt is the newest and has its own tag. */
export function noteOf({ receipts, isInRow, outage }: ClientFacts, now: Instant, t: Translate): Note | null {
  const lost = isInRow ? undefined : receipts.slice(0, -1).findLast(({ fate }) => isLoss(fate));
  if (lost?.fate) return { label: t(lost.name), value: t(fateText(lost.fate)), isRed: true };
  if (outage === null) return null;
  const { label, value } = outageText(outage, now);
  return { label: t(label), value: t(value), isRed: outage.state !== 'over' };
}
