import type { ProtocolEntry } from '../contract/entry';
import type { Instant } from '../kernel/ids';
import { execute } from '../scenario/execute';
import type { Diagnostic } from '../scenario/problem';
import { readCommand } from '../scenario/script';
import type { AnyTrace } from './any-trace';
import type { CommandProblem, Notice } from './notice';

/** The result of a typed command. */
export type LineResult =
  | { readonly type: 'problem'; readonly problem: CommandProblem }
  /** `clock` is where the run is now, at or after its last step. */
  | { readonly type: 'done'; readonly trace: AnyTrace; readonly clock: Instant; readonly notice: Notice | null };

/** Runs one command at the end of a trace, at the instant `now`. An empty line does nothing. */
export function runLine(line: string, entry: ProtocolEntry, trace: AnyTrace, now: Instant): LineResult {
  const read = readCommand(line, entry, trace);
  if (!read.ok) return { type: 'problem', problem: problemIn(line, read.problem) };
  if (read.command === null) return { type: 'done', trace, clock: now, notice: null };
  const { outcome, ...reached } = execute(trace, read.command, entry, now);
  switch (outcome.type) {
    case 'refused':
    case 'unreached':
      return { type: 'problem', problem: problemIn(line, outcome.problem) };
    case 'expected':
      return { type: 'done', ...reached, notice: expectation(outcome.holds, outcome.found) };
    case 'noted':
    case 'done':
      return {
        type: 'done',
        ...reached,
        notice: { kind: 'info', about: 'command', id: 'commands.done', values: { command: line } },
      };
  }
}

/** Whether a line is a command that changes the run or moves in it. */
export function isDeed(line: string, entry: ProtocolEntry, trace: AnyTrace): boolean {
  const read = readCommand(line, entry, trace);
  return read.ok && read.command !== null && !['note', 'expect'].includes(read.command.verb);
}

/** Whether a line begins like a command, but has a mistake. */
export function isMistaken(line: string, entry: ProtocolEntry, trace: AnyTrace): boolean {
  const read = readCommand(line, entry, trace);
  return !read.ok && read.problem.column > 1;
}

const expectation = (holds: boolean, found: string): Notice => ({
  kind: holds ? 'info' : 'error',
  id: holds ? 'commands.expectation.holds' : 'commands.expectation.fails',
  values: { found },
});

/** The mistake in a typed line. */
export const problemIn = (line: string, { column, found, expected }: Diagnostic): CommandProblem => ({
  ...{ place: null, line, column, found, expected },
});
