import { check } from '../checker/check';
import { questionFor, smallSetup } from '../checker/question';
import type { ProtocolEntry } from '../contract/entry';
import type { Model, Plan } from '../contract/model';
import { assert } from '../kernel/assert';
import { type Code, withoutCode } from '../kernel/code';
import type { ProtocolTypes } from '../kernel/protocol';
import { begin, repeat } from '../kernel/run';
import type { AnyTrace } from '../runs/any-trace';
import { writeActs } from '../scenario/write-acts';
import { play } from './drill';
import { type Harm, harmIn } from './harm';

const limits = { states: 50_000, bytes: 2 ** 28, walks: 0 };

/** Runs a plan of the checker. It is also `stopped` if it has ended at a path that no run confirms. */
export function runSearch(
  entry: ProtocolEntry,
  code: Code,
  model: Model,
  plan: Plan<ProtocolTypes>,
  onProgress: () => void,
): Harm | 'stopped' | null {
  const setup = smallSetup(entry, model, plan, []);
  assert(setup.ok, 'a search has a valid setup');
  const question = questionFor(entry, model, { ...setup.value, code }, plan);
  const inOpening = harmIn(repeat(entry.protocol, question.start));
  if (inOpening !== null) return inOpening;
  const searching = check(model, { ...question, accepts: (run) => shippedSurvives(entry, run) }, limits);
  let part = searching.next();
  for (; part.done !== true; part = searching.next()) onProgress();
  const finding = part.value;
  if (finding.type === 'never') return null;
  return finding.type === 'found' && finding.run !== null ? harmIn(repeat(entry.protocol, finding.run)) : 'stopped';
}

/** A shorter run can have a delay that the protocol does not tolerate with any rule. */
function shippedSurvives(entry: ProtocolEntry, run: AnyTrace): boolean {
  const start = begin(entry.protocol, withoutCode(run.setup));
  return [...play(entry, start, writeActs(run, entry, ['broken']))].every(({ trace }) => trace.violations.length === 0);
}
