import type { Explainer, Subject } from '../../src/engine/contract/describe';
import type { ProtocolEntry } from '../../src/engine/contract/entry';
import { createTranslator } from '../../src/engine/i18n/translator';
import { requestId } from '../../src/engine/kernel/ids';
import { inFlight } from '../../src/engine/kernel/intervene';
import type { ProtocolTypes } from '../../src/engine/kernel/protocol';
import { worldAt } from '../../src/engine/kernel/run';
import type { Sentence } from '../../src/engine/kernel/sentence';
import type { Trace } from '../../src/engine/kernel/trace';
import { at } from '../../src/engine/kernel/vector';
import type { World } from '../../src/engine/kernel/world';
import { packages } from '../../src/protocols/packages';

const english = createTranslator('en');
const limits = [
  { t: english, claim: 56, reason: 85 },
  { t: createTranslator('zh-CN'), claim: 22, reason: 40 },
];
const hole = 'undefined';
const mostSentences = 5;
/** Neighbouring steps have almost the same answers. */
const everyNth = 13;

const explainers = new Map<string, Explainer<ProtocolTypes>>();
for (const { parts } of packages)
  for (const [id, { explainer }] of Object.entries((await parts.explain()).explanations)) explainers.set(id, explainer);

function explainerOf({ protocol }: ProtocolEntry): Explainer<ProtocolTypes> {
  const explainer = explainers.get(protocol.id);
  if (explainer === undefined) throw new Error(`${protocol.id} has no explainer`);
  return explainer;
}

const subjectsIn = ({ processes, requests, ...world }: World<ProtocolTypes>): readonly Subject[] => [
  { type: 'whole' },
  ...processes.map(({ id }) => ({ type: 'process', id }) as const),
  ...processes.slice(1).map(({ id: b }, i) => ({ type: 'link', a: processes[i]?.id ?? b, b }) as const),
  ...inFlight({ processes, requests, ...world }).map(({ id }) => ({ type: 'message', id }) as const),
  ...Array.from({ length: requests.length }, (_, i) => ({ type: 'request', id: requestId(i) }) as const),
];

function* answersIn(trace: Trace<ProtocolTypes>, { questions, answer }: Explainer<ProtocolTypes>) {
  for (let index = 0; index < trace.steps.length; index += everyNth) {
    const world = worldAt(trace, index);
    for (const about of subjectsIn(world))
      for (const question of questions(trace, world, about))
        yield answer(trace, world, question).map(({ sentence }) => sentence);
  }
}

/** The sentences that are too long: the claim comes first. */
const tooLong = (answer: readonly Sentence[]): readonly string[] =>
  limits.flatMap(({ t, claim, reason }) =>
    answer.map(({ id, values }) => t(id, values)).filter((text, i) => text.length > (i === 0 ? claim : reason)),
  );

/** The sentences that print a value which they do not have. A choice may ask whether a value is there. */
const withHoles = (sentences: readonly Sentence[]): readonly string[] =>
  sentences
    .map(({ id, values }) =>
      english(id, new Proxy(values, { get: (all, key: string) => (key in all ? all[key] : hole) })),
    )
    .filter((text) => text.includes(hole));

/** An answer to "Why?" must be a short claim, a short reason and little more. */
export function problemsOfAnswers(trace: Trace<ProtocolTypes>, entry: ProtocolEntry): readonly string[] {
  const problems = new Set<string>();
  for (const answer of answersIn(trace, explainerOf(entry))) {
    for (const text of tooLong(answer)) problems.add(text);
    if (answer.length < 2 || answer.length > mostSentences) problems.add(answer.map(({ id }) => id).join(' '));
  }
  return [...problems];
}

/** Every decision must have a sentence, and so must what would happen without its rule. */
export function problemsOfDecisions(trace: Trace<ProtocolTypes>, entry: ProtocolEntry): readonly string[] {
  const { portrait } = entry;
  const explainer = explainerOf(entry);
  const problems = new Set<string>();
  for (let index = 0; index < trace.steps.length; index++) {
    const step = at(trace.steps, index);
    if (!step?.effects.some(({ type }) => type === 'because' || type === 'reach')) continue;
    const sentences = portrait.narrate(trace, step);
    for (const text of withHoles(sentences)) problems.add(text);
    for (const effect of step.effects) {
      if (effect.type !== 'because') continue;
      const said = sentences.find(({ id }) => id.endsWith(`.because.${effect.rule}`));
      const rule = { id: `${portrait.catalogue}.rule.${effect.rule}`, values: {} };
      const otherwise = explainer.otherwise(trace, step, effect.rule, effect.facts);
      for (const text of tooLong([said ?? rule, rule, otherwise])) problems.add(text);
    }
  }
  return [...problems];
}
