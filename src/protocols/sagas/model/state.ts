import { type ProcessId, processId, type RequestId } from '../../../engine/kernel/ids';
import { mapEntries, mapGet, type PersistentMap } from '../../../engine/kernel/persistent-map';
import type { Effect, ProtocolTypes, RuleId } from '../../../engine/kernel/protocol';
import { emptyVector, type Vector } from '../../../engine/kernel/vector';
import type { Place } from '../../shared/machine/step';

export type Pattern = 'saga' | 'tcc' | 'outbox';

export const orderService = processId(0);
export const stock = processId(1);
export const account = processId(2);
/** In the order of the steps of a saga. */
export const services: readonly ProcessId[] = [stock, account];

/** A shop: the order service calls the stock and the account. Each has its own database. */
export interface Shop extends ProtocolTypes {
  state: Place<Context>;
  stable: Database;
  message: Call | Answer;
  timer: 'answer';
  request: { readonly type: 'order' | 'take'; readonly amount: number } | { readonly type: 'read' };
  result: { readonly error: 'CANCELLED' | 'BUSY' | 'TOOLITTLE' | 'WRONGSERVICE' | null; readonly value: string | null };
  milestone: Milestone;
  config: Config;
  kind: 'order' | 'stock' | 'account';
}

export interface Config {
  readonly pattern: Pattern;
  /** What the stock and the account have at the start. */
  readonly stock: number;
  readonly balance: number;
  readonly price: number;
  readonly timeout: number;
}

export interface Call {
  readonly type: 'Do' | 'Undo' | 'Try' | 'Confirm' | 'Cancel' | 'Event';
  readonly order: number;
  readonly amount: number;
}

export interface Answer {
  readonly type: 'OK' | 'No';
  readonly order: number;
  readonly call: Call['type'];
}

export interface OpenCall {
  readonly to: ProcessId;
  readonly call: Call;
}

export interface Order {
  readonly id: number;
  readonly items: number;
  readonly status: 'pending' | 'confirming' | 'cancelling' | 'completed' | 'cancelled' | 'placed';
}

/** What a service has last done for an order, and for which call. Seata's TCC has this in the table `tcc_fence_log`. */
export interface StepRecord extends Call {
  readonly state: 'applied' | 'tried' | 'confirmed' | 'cancelled' | 'refused';
}

/** One write of it is one local transaction. The order service uses the first two fields, and the others use the rest. */
export interface Database {
  readonly orders: Vector<Order>;
  /** The calls that still need an answer: the saga log, or the outbox. */
  readonly calls: readonly OpenCall[];
  readonly free: number;
  readonly frozen: number;
  /** What other customers have taken, outside of any order. */
  readonly taken: number;
  /** By the id of their order. */
  readonly records: PersistentMap<StepRecord>;
  /** The one that has changed last. */
  readonly lastRecord: StepRecord | null;
}

export const emptyDatabase: Database = {
  orders: emptyVector(),
  calls: [],
  free: 0,
  frozen: 0,
  taken: 0,
  records: null,
  lastRecord: null,
};

export interface Context {
  readonly kind: Shop['kind'];
  readonly config: Config;
  readonly rulesOff: readonly RuleId[];
  /** It includes the commits that the disk has not finished. */
  readonly database: Database;
  /** Those commits, each with the effects that wait for it. */
  readonly commits: readonly { readonly database: Database; readonly effects: readonly Effect<Shop>[] }[];
  /** The client that waits for the end of the order. */
  readonly client: RequestId | null;
  /** Without the rule `same-transaction`: the messages that wait for a transaction of their own. */
  readonly unwritten: readonly OpenCall[];
}

const ofAll = ['repeated', 'retried', 'seen', 'taken', 'rejected'] as const;
const ofUndoing = ['begun', 'refused', 'cancelling', 'empty', 'late', 'completed', 'cancelled'] as const;

export const milestones = {
  saga: [...ofAll, ...ofUndoing, 'applied', 'compensated'],
  tcc: [...ofAll, ...ofUndoing, 'tried', 'confirming', 'confirmed', 'released'],
  outbox: [...ofAll, 'placed', 'placedAlone', 'queued', 'applied', 'delivered'],
} as const;

export type Milestone = (typeof milestones)[Pattern][number];

export const recordOf = ({ records }: Database, order: number): StepRecord | undefined =>
  mapGet(records, String(order));

export const recordsIn = ({ records }: Database): readonly StepRecord[] =>
  Array.from(mapEntries(records), ([, record]) => record).sort((a, b) => a.order - b.order);

/** A saga makes one call after the other. */
export const dueCalls = ({ calls }: Database, { pattern }: Config): readonly OpenCall[] =>
  pattern === 'saga' ? calls.slice(0, 1) : calls;
