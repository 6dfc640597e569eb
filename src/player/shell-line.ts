import type { ProtocolEntry } from '../kernel/entry';
import { instant, type ProcessId } from '../kernel/ids';
import { runLimits } from '../kernel/limits';
import type { ProtocolTypes } from '../kernel/protocol';
import { extend } from '../kernel/run';
import type { Shell } from '../kernel/shell';
import { last } from '../kernel/vector';
import { nameIn } from '../kernel/world';
import { readCommand } from '../scenario/script';
import { isMistaken } from './command-line';
import type { AnyTrace } from './contract';

/** A console at the end of a run. */
export interface Seat {
  readonly shell: Shell<ProtocolTypes>;
  readonly entry: ProtocolEntry;
  readonly trace: AnyTrace;
  readonly user: ProcessId;
}

/** What a line in a console means. */
export type ShellLine =
  | { readonly type: 'nothing' | 'help' | 'history' | 'quit' }
  | { readonly type: 'user'; readonly user: ProcessId }
  | { readonly type: 'command'; readonly command: string };

const ownWords = ['help', 'history', 'quit'] as const;

/** The name of a user changes to that user. A console also takes the commands of a scenario, or you could cause no fault in it. */
export function readShellLine(typed: string, { shell, entry, trace, user }: Seat): ShellLine {
  const line = typed.trim();
  if (line === '' || line.startsWith('#')) return { type: 'nothing' };
  const type = ownWords.find((word) => word === line);
  if (type !== undefined) return { type };
  const named = shell.users(trace.setup).find((id) => nameIn(trace, id) === line.toUpperCase());
  if (named !== undefined) return { type: 'user', user: named };
  const own = shell.commandFor(line, trace.head.world, user);
  const isCommand = (text: string): boolean => readCommand(text, entry, trace).ok;
  const isOfScenario = !isCommand(own) && (isCommand(line) || isMistaken(line, entry, trace));
  return { type: 'command', command: isOfScenario ? line : own };
}

/** After the answer, watches still fire and clients connect. A console waits at most this many microseconds for that. */
const aftermath = 2_000_000;

/** Runs until the last request has its outcome, and then until the run is at rest. */
export function untilAnswered(trace: AnyTrace, { dialect }: ProtocolEntry): AnyTrace {
  const isAnswered = ({ head }: AnyTrace): boolean => last(head.world.requests)?.outcome !== null;
  const answered = runUntil(trace, runLimits.patience, isAnswered);
  return isAnswered(answered) ? runUntil(answered, aftermath, (each) => dialect.isSettled(each)) : trace;
}

function runUntil(trace: AnyTrace, span: number, isReached: (trace: AnyTrace) => boolean): AnyTrace {
  const limit = instant(trace.head.world.now + span);
  let longest = trace;
  while (longest.steps.length < runLimits.steps && !isReached(longest)) {
    const next = extend(longest, limit);
    if (next === null) break;
    longest = next;
  }
  return longest;
}

/** The line with as much of its last word as all choices share. */
export function completedLine(line: string, choices: readonly string[]): string {
  const [first] = choices;
  if (first === undefined) return line;
  let length = first.length;
  while (choices.some((choice) => !choice.startsWith(first.slice(0, length)))) length--;
  return line.replace(/\S*$/, () => first.slice(0, length));
}
