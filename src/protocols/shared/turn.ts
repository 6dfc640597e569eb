import { replaced, withOneMore } from '../../engine/kernel/exact-lists';
import { milliseconds, type ProcessId, type RequestId } from '../../engine/kernel/ids';
import type { BootInput, Effect, Facts, ProtocolTypes, RuleId } from '../../engine/kernel/protocol';

/** What every process knows: the cluster, and its own disk. */
export interface Knowledge<P extends ProtocolTypes> {
  readonly self: ProcessId;
  readonly config: P['config'];
  readonly rulesOff: readonly RuleId[];
  /** The newest content for the disk, and the content that is on disk for sure. */
  readonly stable: P['stable'];
  readonly durable: P['stable'];
  /** The writes that the disk has not finished, the oldest first. */
  readonly unsaved: readonly Unsaved<P>[];
}
/** A write, and the messages that promise what it contains. They leave once it is on disk. */
export interface Unsaved<P extends ProtocolTypes> {
  readonly stable: P['stable'];
  readonly promises: readonly { readonly to: ProcessId; readonly message: P['message'] }[];
}

export const knownAtStart = <P extends ProtocolTypes>({
  self,
  config,
  rulesOff,
  stable,
}: BootInput<P>): Knowledge<P> => ({ ...{ self, config, rulesOff }, ...{ stable, durable: stable, unsaved: [] } });

/** The context and the effects of a step while it runs. Actions change them in place; to callers, the step is still pure. */
export interface Turn<P extends ProtocolTypes, K> {
  context: K;
  readonly effects: Effect<P>[];
}

export const newTurn = <P extends ProtocolTypes, K>(context: K): Turn<P, K> => ({ context, effects: [] });

const none: readonly never[] = [];

export function know<P extends ProtocolTypes, K>(turn: Turn<P, K>, change: Partial<K>): void {
  turn.context = { ...turn.context, ...change };
}

export const because = <P extends ProtocolTypes, K>(turn: Turn<P, K>, rule: RuleId, facts: Facts): void => {
  turn.effects.push({ type: 'because', rule, facts });
};
export const reach = <P extends ProtocolTypes, K>(turn: Turn<P, K>, milestone: P['milestone'], facts: Facts): void => {
  turn.effects.push({ type: 'reach', milestone, facts });
};
export const reply = <P extends ProtocolTypes, K>(turn: Turn<P, K>, request: RequestId, result: P['result']): void => {
  turn.effects.push({ type: 'reply', request, result });
};
/** Sends a datagram. */
export const send = <P extends ProtocolTypes, K>(turn: Turn<P, K>, to: ProcessId, message: P['message']): void => {
  turn.effects.push({ type: 'send', to, connection: null, message });
};

/** Starts a timer. Times are in milliseconds. */
export const startTimer = <P extends ProtocolTypes, K>(
  turn: Turn<P, K>,
  timer: P['timer'],
  from: number,
  to = from,
): void => {
  turn.effects.push({ type: 'startTimer', timer, between: [milliseconds(from), milliseconds(to)] });
};
export const stopTimer = <P extends ProtocolTypes, K>(turn: Turn<P, K>, timer: P['timer']): void => {
  turn.effects.push({ type: 'stopTimer', timer });
};

export type DiskKnowledge<P extends ProtocolTypes> = Pick<Knowledge<P>, 'stable' | 'durable' | 'unsaved'>;
/** Copies a context with new knowledge of its disk. A protocol can pass a copy that is faster than this spread. */
const withDisk = <P extends ProtocolTypes, K>(knows: K, disk: DiskKnowledge<P>): K => ({ ...knows, ...disk });

export function write<P extends ProtocolTypes, K extends Knowledge<P>>(
  turn: Turn<P, K>,
  change: Partial<P['stable']>,
  copy = withDisk<P, K>,
): void {
  const stable: P['stable'] = { ...(turn.context.stable as object), ...(change as object) };
  const { durable, unsaved } = turn.context;
  turn.context = copy(turn.context, { stable, durable, unsaved: withOneMore(unsaved, { stable, promises: none }) });
  turn.effects.push({ type: 'persist', stable });
}

/** Sends a message once the disk has what the process knows now. */
export function sendOnceSaved<P extends ProtocolTypes, K extends Knowledge<P>>(
  turn: Turn<P, K>,
  to: ProcessId,
  message: P['message'],
  copy = withDisk<P, K>,
): void {
  const { stable, durable, unsaved } = turn.context;
  const newest = unsaved.at(-1);
  if (newest === undefined) return send(turn, to, message);
  const promised = { stable: newest.stable, promises: withOneMore(newest.promises, { to, message }) };
  turn.context = copy(turn.context, { stable, durable, unsaved: replaced(unsaved, unsaved.length - 1, promised) });
}

/** The disk has finished a write, and with it all older ones. Sends the promises that are still `valid`. */
export function noteSaved<P extends ProtocolTypes, K extends Knowledge<P>>(
  turn: Turn<P, K>,
  stable: P['stable'],
  valid: (message: P['message']) => boolean = () => true,
  copy = withDisk<P, K>,
): void {
  const { unsaved } = turn.context;
  // In the checker, equal writes are one object. The disk then has the last of them too, and its promises must not wait forever.
  const saved = unsaved.findLastIndex((each) => each.stable === stable) + 1;
  turn.context = copy(turn.context, { stable: turn.context.stable, durable: stable, unsaved: unsaved.slice(saved) });
  for (const { promises } of unsaved.slice(0, saved))
    for (const { to, message } of promises) if (valid(message)) send(turn, to, message);
}
