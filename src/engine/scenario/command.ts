import type { Duration, MessageId, ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Range } from '../kernel/world';
import type { Condition } from './condition';
import type { Place } from './problem';

/** One command as plain data, with its text and its place. */
export type Command<P extends ProtocolTypes> = CommandBody<P> & { readonly place: Place; readonly text: string };

export type CommandBody<P extends ProtocolTypes> =
  | { readonly verb: LifeVerb; readonly who: readonly Who[]; readonly voters?: readonly Who[] }
  /** Lets this time pass, and then resumes the same processes. */
  | { readonly verb: 'pause'; readonly who: readonly Who[]; readonly span: Duration }
  | { readonly verb: 'forget'; readonly who: Who; readonly what: Word; readonly count: number }
  | { readonly verb: 'partition' | 'regroup'; readonly groups: readonly (readonly Who[])[] }
  | { readonly verb: 'cut'; readonly from: Who; readonly to: Who; readonly bothWays: boolean }
  | { readonly verb: 'heal'; readonly who: readonly Who[] }
  | { readonly verb: 'drop' | 'duplicate' | 'deliver'; readonly pattern: MessagePattern }
  | { readonly verb: 'delay'; readonly pattern: MessagePattern; readonly by: Duration }
  /** With one process, it slows down all its links and its disk. */
  | {
      readonly verb: 'slow';
      readonly part: 'all' | 'disk' | 'link';
      readonly who: readonly Who[];
      readonly factor: number;
    }
  /** This command and the next one change the link of each pair of these processes. */
  | { readonly verb: 'loss'; readonly between: readonly Who[]; readonly share: number }
  | { readonly verb: 'latency'; readonly between: readonly Who[]; readonly range: Range }
  | { readonly verb: 'skew'; readonly who: Who; readonly factor: number }
  | { readonly verb: 'timer'; readonly who: Who; readonly timer: Word; readonly after: Duration }
  | { readonly verb: 'by'; readonly isByHand: boolean }
  | { readonly verb: 'request'; readonly who: Who; readonly request: P['request'] }
  | { readonly verb: 'run'; readonly until: RunGoal<P> }
  | { readonly verb: 'expect'; readonly expected: Expected }
  | { readonly verb: 'note'; readonly texts: Texts };

/** Verbs that only need the names of processes. */
export type LifeVerb = 'start' | 'crash' | 'die' | 'restart' | 'pause' | 'resume' | 'wipe' | 'isolate';

/** A process or a role. The role is looked up when the command runs. */
export type Who =
  | { readonly type: 'process'; readonly id: ProcessId; readonly column: number }
  | { readonly type: 'role'; readonly role: string; readonly column: number };

/** The name of a timer or a loss. It is looked up when the command runs. */
export interface Word {
  readonly column: number;
  readonly text: string;
}

/** Selects messages in flight: by number, or by type, direction and label. */
export interface MessagePattern {
  readonly column: number;
  /** The original text, for an error message. */
  readonly text: string;
  readonly all: boolean;
  readonly id: MessageId | null;
  readonly name: string | null;
  readonly from: Who | null;
  readonly to: Who | null;
  readonly label: string | null;
}

export type RunGoal<P extends ProtocolTypes> =
  | { readonly type: 'duration'; readonly span: Duration }
  | { readonly type: 'condition'; readonly condition: Condition<P> };

/** An expectation that every protocol has, or one that its dialect reads. */
export type Expected =
  | { readonly type: 'invariants' }
  | { readonly type: 'invariant'; readonly id: string; readonly holds: boolean }
  | { readonly type: 'request'; readonly number: number; readonly status: RequestStatus; readonly error: string | null }
  | { readonly type: 'status'; readonly process: ProcessId; readonly status: 'up' | 'down' | 'paused' }
  | { readonly type: 'own'; readonly words: readonly string[] };
export type RequestStatus = 'pending' | 'ok' | 'error' | 'unknown';

/** A text in one or more languages. English is always there. */
export type Texts = Readonly<Record<string, string>>;

export const lifeVerbs: readonly LifeVerb[] = [
  'start',
  'crash',
  'die',
  'restart',
  'pause',
  'resume',
  'wipe',
  'isolate',
];
