import { recipeOf } from '../checker/check';
import type { ProtocolEntry } from '../contract/entry';
import type { Exam, KnownCases, WritableRule } from '../contract/exam';
import { foundParts } from '../findings/found-text';
import { assert } from '../kernel/assert';
import { type Call, type Code, callsIn, type RunCode } from '../kernel/code';
import { callRule } from '../kernel/decision';
import { rewind } from '../kernel/run';
import { toArray } from '../kernel/vector';
import { runDrill } from './drill';
import { generatedCases } from './generated-cases';
import type { Harm } from './harm';
import { runSearch } from './search';
import type { ExamProgress, Verdict } from './verdict';

export interface Candidate {
  readonly entry: ProtocolEntry;
  readonly exam: Exam;
  readonly code: Code;
  readonly run: RunCode;
}

interface Test {
  readonly id: string;
  take(onProgress: () => void): Harm | 'stopped' | null;
}

/** The drills, the searches, and then the drills that come last. */
export function testsOf({ entry: shipped, exam, code, run }: Candidate): readonly Test[] {
  const protocol = { ...shipped.protocol, sandbox: () => run };
  const entry = { ...shipped, protocol };
  const model = { ...exam.model, protocol };
  const drills = (areLast: boolean): readonly Test[] =>
    Object.entries(exam.drills)
      .filter(([, { isLast = false }]) => isLast === areLast)
      .map(([id, drill]) => ({ id: `drill:${id}`, take: () => runDrill(entry, code, drill) }));
  return [
    ...drills(false),
    ...Object.entries(exam.searches).map(
      ([id, plan]): Test => ({
        id: `search:${id}`,
        take: (onProgress) => runSearch(entry, code, model, plan, onProgress),
      }),
    ),
    ...drills(true),
  ];
}

/** Looks for a run in which a function does harm, and stops at the first. It reads no clock, so its verdict is always the same. */
export function examine(candidate: Candidate, onProgress?: (progress: ExamProgress) => void): Verdict {
  const { entry, exam, code } = candidate;
  const rule = exam.rules.find(({ name }) => name === code.rule);
  assert(rule !== undefined, 'an exam gets one of its own rules');
  const known = exam.known[rule.name] as KnownCases;
  const inputs = new Set<string | null>();
  const run: RunCode = (input) => {
    inputs.add(input);
    return candidate.run(input);
  };
  // A smaller commit index is another answer, although the machine ignores it.
  let ignored: Call | null = null;
  const differenceIn = (test: string): Call | null => {
    for (const [input, shipped] of known.cases.filter((_, i) => known.tests[test]?.includes(i))) {
      const [call] = callRule(rule, input, shipped, run);
      if (call.differs) return call;
      if (typeof shipped === 'number' && call.yours !== shipped) ignored ??= call;
    }
    return null;
  };

  const tests = testsOf({ ...candidate, run });
  const stopped: string[] = [];
  let call: Call | null = null;
  for (const [done, { id, take }] of tests.entries()) {
    const report = (): void => onProgress?.({ test: id, done, tests: tests.length, cases: inputs.size });
    report();
    const difference = differenceIn(id);
    // With the same answers, the test would go exactly as it does for the shipped rule.
    if (difference === null) continue;
    call ??= difference;
    const result = take(report);
    if (result === 'stopped') stopped.push(id);
    else if (result !== null)
      return { rule: rule.name, ...findingOf(entry, result), foundBy: id, cases: inputs.size, stopped };
  }
  call ??= generatedDifference(rule, run) ?? ignored;
  const nothing = { what: null, isLeaderless: false, foundBy: null, run: null, scenario: null };
  return {
    rule: rule.name,
    verdict: call === null ? 'same' : 'different',
    ...nothing,
    call,
    cases: inputs.size,
    stopped,
  };
}

function generatedDifference(rule: WritableRule, run: RunCode): Call | null {
  for (const [input, shipped] of generatedCases(rule)) {
    const [call] = callRule(rule, input, shipped, run);
    if (call.differs) return call;
  }
  return null;
}

function findingOf(
  entry: ProtocolEntry,
  { verdict, what, trace, lines, isLeaderless = false }: Harm,
): Pick<Verdict, 'verdict' | 'what' | 'isLeaderless' | 'call' | 'run' | 'scenario'> {
  const parts = foundParts(entry, lines === undefined ? trace : rewind(trace, -1), '', null);
  const { title: _, ...fields } = parts.fields;
  const calls = toArray(trace.steps).flatMap(callsIn);
  return {
    verdict,
    what,
    isLeaderless,
    call: calls.findLast(({ differs }) => differs) ?? null,
    run: recipeOf(trace),
    scenario: { ...parts, fields, lines: lines ?? parts.lines },
  };
}
