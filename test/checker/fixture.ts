import { allModels } from '../../src/cli/check';
import { entries } from '../../src/cli/entries';
import { check, type Finding, type Question } from '../../src/engine/checker/check';
import { questionFor, smallSetup } from '../../src/engine/checker/question';
import { finished, type Limits } from '../../src/engine/checker/search';
import type { Reductions } from '../../src/engine/checker/space';
import type { ProtocolEntry } from '../../src/engine/contract/entry';
import type { Model, Plan } from '../../src/engine/contract/model';
import type { ProtocolTypes } from '../../src/engine/kernel/protocol';
import { noLimits } from './labs/counts';

export interface Subject {
  readonly id: string;
  readonly entry: ProtocolEntry;
  readonly model: Model;
}

export const subjects: readonly Subject[] = (await allModels()).flatMap((model) => {
  const entry = entries.find(({ protocol }) => protocol === model.protocol);
  return entry === undefined ? [] : { id: model.protocol.id, entry, model };
});

export function subject(id: string): Subject {
  const found = subjects.find((each) => each.id === id);
  if (found === undefined) throw new Error(`${id} has no model`);
  return found;
}

/** A question about the small cluster. */
export function ask({ entry, model }: Subject, plan: Plan<ProtocolTypes>, ...rulesOff: readonly string[]): Question {
  const setup = smallSetup(entry, model, plan, rulesOff);
  if (!setup.ok) throw new Error(JSON.stringify(setup.problems));
  return questionFor(entry, model, setup.value, plan);
}

export const plain: Reductions = { symmetry: false, partialOrder: false };

export const explore = (
  model: Model,
  question: Question,
  limits: Partial<Limits> = {},
  reductions?: Reductions,
): Finding => finished(check(model, question, { ...noLimits, ...limits }, reductions));
