import { type Instant, instant, stepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { begin } from '../kernel/run';
import type { Trace } from '../kernel/trace';
import { at } from '../kernel/vector';
import { cachingWorlds } from '../kernel/world-cache';
import { brokenInvariants } from './check-expected';
import type { Command } from './command';
import { execute, type Outcome } from './execute';
import type { Diagnostic } from './problem';
import type { Script } from './script';

/** A command and its outcome. It does not store the trace after each command, because that would fill the memory. */
export interface Scene<P extends ProtocolTypes> {
  readonly command: Command<P>;
  readonly outcome: Outcome;
  /** The instant after the command. */
  readonly clock: Instant;
  /** The number of steps before and after the command. */
  readonly before: number;
  readonly after: number;
}

export interface Performance<P extends ProtocolTypes> {
  readonly trace: Trace<P>;
  readonly scenes: readonly Scene<P>[];
  /** A command that was not possible. This is a mistake in the scenario. */
  readonly refused: Diagnostic | null;
  /** A `run` that did not reach its goal. */
  readonly unreached: Diagnostic | null;
  readonly failedExpectations: readonly Scene<P>[];
  /** Broken invariants that the scenario does not expect. */
  readonly brokenInvariants: readonly string[];
}

/** Runs all commands of a scenario. It stops at the first one that is not possible or does not reach its goal. */
export function perform<P extends ProtocolTypes>(script: Script<P>): Performance<P> {
  const parts = performInParts(script);
  for (;;) {
    const { done, value } = parts.next();
    if (done) return value;
  }
}

/** The same, with a pause after each command. It yields the share of the commands that are done. */
export function* performInParts<P extends ProtocolTypes>({
  commands,
  entry,
  setup,
}: Script<P>): Generator<number, Performance<P>> {
  const start = begin(entry.protocol, setup);
  let trace = start;
  let clock = trace.head.world.now;
  const scenes: Scene<P>[] = [];
  for (const command of commands) {
    const before = trace.steps.length;
    const executed = cachingWorlds(start, () => execute(trace, command, entry, clock));
    const { outcome } = executed;
    ({ trace, clock } = executed);
    scenes.push({ command, outcome, clock, before, after: trace.steps.length });
    if (outcome.type === 'refused' || outcome.type === 'unreached') break;
    yield scenes.length / commands.length;
  }
  const last = scenes[scenes.length - 1];
  const foreseen = scenes.flatMap(({ command, outcome }) => {
    const isForeseen = command.verb === 'expect' && command.expected.type === 'invariant' && !command.expected.holds;
    return isForeseen && outcome.type === 'expected' && outcome.holds ? [command.expected.id] : [];
  });
  return {
    trace,
    scenes,
    refused: last?.outcome.type === 'refused' ? last.outcome.problem : null,
    unreached: last?.outcome.type === 'unreached' ? last.outcome.problem : null,
    failedExpectations: scenes.filter(({ outcome }) => outcome.type === 'expected' && !outcome.holds),
    brokenInvariants: brokenInvariants(trace).filter((id) => !foreseen.includes(id)),
  };
}

/** The notes of a scenario. Each begins at the last step before it, because the next act may share the instant of the note. */
export const notesIn = <P extends ProtocolTypes>({ trace, scenes }: Pick<Performance<P>, 'trace' | 'scenes'>) =>
  scenes.flatMap(({ outcome, before }) => {
    const step = stepIndex(before - 1);
    const begun = at(trace.steps, step)?.at ?? instant(0);
    return outcome.type === 'noted' ? [{ at: begun, step, text: outcome.texts }] : [];
  });
