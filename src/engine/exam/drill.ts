import type { ProtocolEntry } from '../contract/entry';
import type { Drill } from '../contract/exam';
import { assert } from '../kernel/assert';
import { type Code, mostTestSteps } from '../kernel/code';
import type { ProtocolTypes } from '../kernel/protocol';
import { begin } from '../kernel/run';
import type { Setup } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import { asRead } from '../runs/front-matter-text';
import { commandLines } from '../runs/scenario-text';
import { execute, type Outcome } from '../scenario/execute';
import { readCommand } from '../scenario/script';
import { type Harm, harmIn } from './harm';

/** Missing progress can be bad luck, so it counts only if it happens with each of them. */
const seeds = [1, 2, 3];

export function runDrill(entry: ProtocolEntry, code: Code, drill: Drill): Harm | null {
  const setup = entry.dialect.readSetup(asRead(drill.fields));
  assert(setup.ok, 'a drill has a valid setup');
  let stuck: Harm | null = null;
  for (const seed of seeds) {
    const harm = attempt(entry, { ...setup.value, seed, code }, drill);
    if (harm?.verdict !== 'stuck') return harm;
    stuck ??= harm;
  }
  return stuck && { ...stuck, isLeaderless: lacksLeader(entry, stuck.trace, drill) };
}

const lacksLeader = (entry: ProtocolEntry, trace: AnyTrace, { demands }: Drill): boolean =>
  demands.some((line) => line.startsWith('leader ')) &&
  ![...play(entry, trace, ['expect no leader'])].some(({ outcome }) => hasMissed(outcome));

function attempt(entry: ProtocolEntry, setup: Setup<ProtocolTypes>, drill: Drill): Harm | null {
  const { prepares, demands } = drill;
  const lines: string[] = [];
  for (const { trace, line, outcome } of play(entry, begin(entry.protocol, setup), [...prepares, ...demands])) {
    const harm = harmIn(trace);
    if (harm !== null) return harm;
    const isPreparing = lines.length < prepares.length;
    if (trace.steps.length >= mostTestSteps)
      return isPreparing ? unprepared(entry, trace, drill, line) : restless(entry, trace, demands);
    if (hasMissed(outcome)) return { verdict: 'stuck', what: line, trace, lines: [...lines, line] };
    const isImpossible = outcome.type === 'refused' || outcome.type === 'unreached';
    if (isImpossible && isPreparing) return null;
    // A write that finds no leader is left out. Then the expectation after it fails.
    if (!isImpossible) lines.push(line);
  }
  return null;
}

/** A preparation has reached the limit of steps in this line. It has demanded nothing yet, so only endless messages count. */
function unprepared(entry: ProtocolEntry, trace: AnyTrace, drill: Drill, line: string): Harm | null {
  // While it waits in vain, the heartbeats of a healthy cluster reach the limit too.
  if (line.startsWith('run until ')) return null;
  return restless(entry, trace, lacksLeader(entry, trace, drill) ? drill.demands : []);
}

const hasMissed = (outcome: Outcome): boolean => outcome.type === 'expected' && !outcome.holds;

/** A run at the limit of steps ends with what has not happened. If its work is done, it has still not come to rest. */
function restless(entry: ProtocolEntry, trace: AnyTrace, demands: readonly string[]): Harm {
  const expectations = demands.filter((line) => line.startsWith('expect '));
  const what = [...play(entry, trace, expectations)].find(({ outcome }) => hasMissed(outcome))?.line ?? 'run settled';
  return { verdict: 'stuck', what, trace, lines: [...commandLines(trace, entry), what] };
}

/** Carries out commands within the limit of steps. It goes on after one that is impossible. */
export function* play(
  entry: ProtocolEntry,
  start: AnyTrace,
  lines: readonly string[],
): Generator<{ readonly trace: AnyTrace; readonly line: string; readonly outcome: Outcome }> {
  const limited: ProtocolEntry = {
    ...entry,
    dialect: {
      ...entry.dialect,
      exceededIn: ({ index }) => (index + 1 < mostTestSteps ? null : `scenario.stepLimit ${mostTestSteps}`),
    },
  };
  let [trace, clock] = [start, start.head.world.now];
  for (const line of lines) {
    const read = readCommand(line, entry, trace);
    assert(read.ok && read.command !== null, 'a test has only valid commands');
    const executed = execute(trace, read.command, limited, clock);
    ({ trace, clock } = executed);
    yield { trace, line, outcome: executed.outcome };
  }
}
