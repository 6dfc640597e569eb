import { type ConnectionId, milliseconds, type ProcessId } from '../../../engine/kernel/ids';
import type { Effect, Facts } from '../../../engine/kernel/protocol';
import type { DataTree } from './data/data-tree';
import type { Packet, Transaction } from './messages';
import type { Switch, ZooKeeperRule } from './rules';
import type {
  LeaderRole,
  LearnerRole,
  ServerContext,
  Stable,
  ZooKeeper,
  ZooKeeperMilestone,
  ZooKeeperTimer,
} from './state';
import type { Epoch } from './zxid';

export type ZooKeeperEffect = Effect<ZooKeeper>;

/**
 * One step of a server while it runs: its context and the effects so far. Actions change the turn in place, so that
 * they read like the steps in the paper. Only the current step can see the turn, so a step is still a pure function.
 */
export interface Turn {
  context: ServerContext;
  /** Whether `context` is already this turn's own copy. The first change copies it. */
  isOwn: boolean;
  /** The role, if it is already this turn's own copy. */
  ownRole: ServerContext['role'];
  readonly effects: ZooKeeperEffect[];
  readonly hooks: Hooks | null;
}

/** What a server with clients does instead. */
export interface Hooks {
  /** Replaces `answerApplied`. `before` is the tree without the transaction. */
  applied(turn: Turn, txn: Transaction, before: DataTree): void;
  /** Takes a snapshot that is due, while transactions go on. */
  beginSnapshot(turn: Turn): void;
}

export const turnOf = (context: ServerContext): Turn => ({
  context,
  isOwn: false,
  ownRole: null,
  effects: [],
  hooks: null,
});

export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** The context as this turn's own copy, which the turn may change. */
export function own(turn: Turn): Mutable<ServerContext> {
  if (!turn.isOwn) turn.context = copyOf(turn.context);
  turn.isOwn = true;
  return turn.context;
}

/** The server's role as this turn's own copy, which the turn may change. */
export function ownRole<R extends LeaderRole | LearnerRole>(turn: Turn, role: R): Mutable<R> {
  if (role === turn.ownRole) return role;
  const copy = { ...role };
  turn.ownRole = copy;
  own(turn).role = copy;
  return copy;
}

/** Copies field by field, because every turn does this and a spread is several times slower. */
const copyOf = (context: ServerContext): ServerContext => ({
  self: context.self,
  isObserver: context.isObserver,
  config: context.config,
  rulesOff: context.rulesOff,
  stable: context.stable,
  durable: context.durable,
  asked: context.asked,
  committed: context.committed,
  tree: context.tree,
  applied: context.applied,
  loaded: context.loaded,
  lastProcessed: context.lastProcessed,
  committedFrom: context.committedFrom,
  uncached: context.uncached,
  opensFile: context.opensFile,
  currentVote: context.currentVote,
  election: context.election,
  peers: context.peers,
  role: context.role,
  pending: context.pending,
  departure: context.departure,
  milestoneDue: context.milestoneDue,
  service: context.service,
});

/** Changes several fields. In code that runs often, use `own`, which is faster. */
export function know(turn: Turn, change: Partial<ServerContext>): void {
  Object.assign(own(turn), change);
}

/** Explains a decision to the user. No server reads it. */
export const because = (turn: Turn, rule: ZooKeeperRule, facts: Facts): void => {
  turn.effects.push({ type: 'because', rule, facts });
};
export const reach = (turn: Turn, milestone: ZooKeeperMilestone, facts: Facts): void => {
  turn.effects.push({ type: 'reach', milestone, facts });
};

export const startTimer = (turn: Turn, timer: ZooKeeperTimer, span: number): void => {
  const time = milliseconds(span);
  turn.effects.push({ type: 'startTimer', timer, between: [time, time] });
};
export const stopTimer = (turn: Turn, timer: ZooKeeperTimer): void => {
  turn.effects.push({ type: 'stopTimer', timer });
};

export const sendPacket = (turn: Turn, to: ProcessId, connection: ConnectionId, message: Packet): void => {
  turn.effects.push({ type: 'send', to, connection, message });
};

/**
 * Asks the disk to write the state in memory, with an optional change. A crash can undo it until the disk reports
 * `synced`. No ACK for it may leave before that.
 */
export function persist(turn: Turn, change?: Partial<Stable>): void {
  const stable = change === undefined ? turn.context.stable : { ...turn.context.stable, ...change };
  const context = own(turn);
  context.stable = stable;
  context.asked = stable;
  turn.effects.push({ type: 'persist', stable });
}

/** Writes only the epoch to disk. If the server is receiving a snapshot, its incomplete database stays in memory. */
export function persistEpoch(turn: Turn, currentEpoch: Epoch): void {
  const { stable, asked } = turn.context;
  know(turn, { stable: { ...stable, currentEpoch }, asked: { ...asked, currentEpoch } });
  turn.effects.push({ type: 'persist', stable: turn.context.asked });
}

/** Whether a safety rule is on. Users turn one off to see what it prevents. */
export const isInForce = ({ context: { rulesOff } }: Turn, rule: Switch): boolean =>
  rulesOff.length === 0 || !rulesOff.includes(rule);

/** The limits of zoo.cfg in milliseconds. */
export const initTime = ({ config }: ServerContext): number => config.tickTime * config.initLimit;
export const syncTime = ({ config }: ServerContext): number => config.tickTime * config.syncLimit;
