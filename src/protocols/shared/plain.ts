import type { Explainer, Portrait } from '../../engine/contract/describe';
import type { Dialect, Expectation, VerbHelp } from '../../engine/contract/dialect';
import type { SetupForm } from '../../engine/contract/setup-form';
import { entries } from '../../engine/kernel/agenda';
import { milliseconds } from '../../engine/kernel/ids';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { toArray } from '../../engine/kernel/vector';
import { isRunning, type Process, type Setup } from '../../engine/kernel/world';
import { diagramOf } from './diagram';
import { invariantFacts, requestFacts } from './facts';
import { checkKeys, type Field, readCommon, writeTiming } from './fields';
import { chanceGroup, startField } from './form';
import type { AnyStateMachine } from './machine/read-chart';
import type { Place } from './machine/step';
import { figureOf, otherwiseIn, portraitOf } from './portrait';

// Defaults for a small protocol: a fixed set of processes with one flat chart, and requests of one word.

export interface PlainProtocol extends ProtocolTypes {
  state: Place<unknown>;
  request: string;
  result: { readonly error: string | null; readonly value: string | null };
}

const chance = {
  seed: 1,
  latency: [milliseconds(1), milliseconds(5)],
  disk: [milliseconds(2), milliseconds(6)],
} as const;

const stateOf = <P extends PlainProtocol>(process: Process<P>): string =>
  isRunning(process) ? String(process.state.value) : process.status;

/** What a plain protocol looks like. `families` has the family of each message. */
export function plainPortrait<P extends PlainProtocol>(
  catalogue: string,
  { machine, families }: PlainLooks<P>,
): Portrait<P> {
  return portraitOf<P>({
    ...{ catalogue, families, idFacts: new Set(['from', 'to']) },
    process: (process) => figureOf(process, isRunning(process) ? stateOf(process) : null),
    diagrams: ({ processes }) => (machine === null ? [] : [diagramOf(machine.id, machine, processes)]),
    request: (text) => text,
    weight: () => 0,
  });
}
export interface PlainLooks<P extends PlainProtocol> {
  /** Null if its processes only replay what was observed. */
  readonly machine: AnyStateMachine | null;
  readonly families: Readonly<Record<P['message']['type'], string>>;
}

/**
 * A scenario can set the seed, the timing and whether processes start. It can expect a process to be in a state.
 * A run is settled when nothing is in flight, and only `endlessTimers` run, such as that of a heartbeat.
 */
export function plainDialect<P extends PlainProtocol>(
  { protocol, processes, config }: Pick<Setup<P>, 'protocol' | 'processes' | 'config'>,
  { requests, expectation, states }: PlainWords,
  endlessTimers: readonly string[] = [],
): Dialect<P> {
  const verbs = requests.map(({ form }) => form);
  const names = processes.map(({ name }) => name);
  return {
    readSetup(fields) {
      const root: Field = { value: fields, path: [], problems: [] };
      checkKeys(root, ['start', 'seed', 'timing']);
      const value = { protocol, processes, config, ...readCommon(root, chance, []) };
      return root.problems.length === 0 ? { ok: true, value } : { ok: false, problems: root.problems };
    },
    writeSetup: ({ start, seed, timing }) => ({
      ...{ start, seed },
      timing: writeTiming(timing),
    }),
    roles: {},
    requests,
    readRequest(words) {
      const wrong = firstWrong(words, [verbs]);
      return wrong ?? { ok: true, value: words[0]?.toLowerCase() ?? '' };
    },
    writeRequest: (request) => request,
    expectations: [expectation],
    readExpectation(words) {
      const wrong = firstWrong(words, [names, states]);
      const [name, state] = words.map((word) => word.toLowerCase());
      const position = names.findIndex((each) => each.toLowerCase() === name);
      const check: Expectation<P>['check'] = ({ head }) => {
        const process = head.world.processes[position];
        const found = process === undefined ? '' : stateOf(process);
        return { holds: found.toLowerCase() === state, found };
      };
      return wrong ?? { ok: true, value: { check } };
    },
    isSettled: ({ head: { world } }) =>
      entries(world.agenda).every(({ type }) => type === 'timer') &&
      world.processes.every(
        (process) =>
          process.status !== 'up' || Object.keys(process.timers).every((timer) => endlessTimers.includes(timer)),
      ),
    facts: (trace) => ({
      protocol,
      processes: trace.head.world.processes.map((process, i) => ({ name: names[i], state: stateOf(process) })),
      requests: toArray(trace.head.world.requests).map((each) => requestFacts(each, each.request)),
      invariants: invariantFacts(trace),
    }),
  };
}
export interface PlainWords {
  readonly requests: readonly VerbHelp[];
  readonly expectation: VerbHelp;
  readonly states: readonly string[];
}

/** The first word that is not one of those allowed at its position. */
function firstWrong(words: readonly string[], allowed: readonly (readonly string[])[]) {
  const isAllowed = (word: string | undefined, i: number): boolean =>
    (allowed[i] ?? []).some((each) => each.toLowerCase() === word?.toLowerCase());
  const word = allowed.findIndex((_, i) => !isAllowed(words[i], i));
  if (word >= 0) return { ok: false, word, expected: `scenario.oneOf ${allowed[word]?.join(', ')}` } as const;
  return words.length > allowed.length
    ? ({ ok: false, word: allowed.length, expected: 'scenario.endOfLine' } as const)
    : null;
}

/** Explains each rule with its text, and lets the user build a cluster with another seed or timing. */
export const plainExplanation = <P extends ProtocolTypes>(portrait: Portrait<P>) => ({
  explainer: {
    otherwise: otherwiseIn(portrait),
    questions: () => [],
    answer: () => [],
  } satisfies Explainer<P>,
  form: {
    groups: [{ ...chanceGroup(chance), fields: [startField, ...chanceGroup(chance).fields] }],
    title: () => ({ id: `${portrait.catalogue}.scenario.title`, values: {} }),
  } satisfies SetupForm,
});
