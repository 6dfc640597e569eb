import type { Giveaways, Meaning } from '../../contract/annotator';
import type { ProtocolTypes } from '../../kernel/protocol';
import { isSave } from '../../kernel/run';
import type { Sentence } from '../../kernel/sentence';
import type { Step } from '../../kernel/trace';
import { slice } from '../../kernel/vector';
import { labelText } from '../diagram/label-text';
import type { Exchange, Mark, Send } from '../exchange-types';
import { contextsOf } from '../step-context';
import type { Figure } from './figure';

/** What all labels with one `blankKey` tell. */
interface Told {
  readonly stated: Set<string>;
  readonly revealed: Set<string>;
  /** It belongs to the task, because it comes from outside or is settled before the figure begins. */
  isGiven: boolean;
}

export type LabelFacts = ReadonlyMap<string, Told>;

const stepsInPart = 200;

export function* labelFactsInParts(
  { trace, steps }: Exchange,
  { from, to, t }: Figure,
  giveaways?: Giveaways<ProtocolTypes>,
): Generator<void, LabelFacts> {
  const facts = new Map<string, Told>();
  const add = (label: Sentence, isGiven: boolean, meaning?: Meaning | null): void => {
    const key = labelText(label, t).fullText;
    const told = facts.get(key) ?? { stated: new Set(), revealed: new Set(), isGiven };
    told.isGiven &&= isGiven;
    if (meaning?.states) told.stated.add(meaning.states);
    for (const fact of meaning?.reveals ?? []) told.revealed.add(fact);
    facts.set(key, told);
  };
  const addSend = (send: Send): void => {
    for (const { content, to } of send.messages)
      add(send.label, send.step < from, giveaways?.ofMessage(content, { trace, from: send.from, to }));
  };
  const contextOf = contextsOf(trace);
  for (const step of slice(trace.steps, from, to + 1)) {
    const { arrivals = [], marks = [], sends = [] } = steps[step.index] ?? {};
    const context = contextOf(step);
    for (const { send } of arrivals) if (send.step < from) addSend(send);
    for (const send of sends) addSend(send);
    for (const mark of marks) {
      const { name, values } = mark.says;
      const meaning = name && context ? giveaways?.ofMark(name, values, context) : null;
      add(mark.says, isGivenMark(mark, step, from), meaning);
    }
    if (step.index % stepsInPart === 0) yield;
  }
  return facts;
}

/** A slow link is a note that no process makes. A decision on its way to the disk is already in the starting state. */
const isGivenMark = ({ kind, says }: Mark, step: Step<ProtocolTypes>, from: number): boolean =>
  (kind === 'note' && says.name === undefined) || (kind === 'decision' && isSave(step) && Number(step.cause) < from);

export const givesAway = (told?: Told, asked?: ReadonlySet<string>): boolean =>
  told !== undefined && [...told.stated, ...told.revealed].some((fact) => asked?.has(fact));

/** These labels, and those that would give one of them away. */
export function withGiveaways(facts: LabelFacts, keys: readonly string[]): ReadonlySet<string> {
  const asked = new Set(keys.flatMap((key) => [...(facts.get(key)?.stated ?? [])]));
  const telling = [...facts].filter(([, told]) => givesAway(told, asked));
  return new Set([...keys, ...telling.map(([key]) => key)]);
}
