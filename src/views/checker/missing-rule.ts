import type { Sentence } from '../../kernel/describe';
import type { Model } from '../../kernel/model';
import type { Facts, ProtocolTypes } from '../../kernel/protocol';
import { eventName, worldAt } from '../../kernel/run';
import { toArray } from '../../kernel/vector';
import { isRunning, nameIn, processOf } from '../../kernel/world';
import type { AnyTrace } from '../../player/contract';

interface Missed {
  readonly step: number;
  readonly process: number;
  readonly says: Sentence;
}

/**
 * The steps at which a run needed the rule that is off: with the rule, the process would have done something else. `idOf` returns
 * the text about that for the name of an event, or null if the story tells it. Each text has at most one step.
 */
export function missedIn(trace: AnyTrace, model: Model, idOf: (event: string) => string | null): readonly Missed[] {
  const { protocol, withRules } = model;
  if (withRules === undefined) return [];
  const resultOf = (...reaction: Parameters<typeof protocol.step>): string => {
    const [state, effects] = protocol.step(...reaction);
    return JSON.stringify([withRules(state), effects]);
  };
  const all = toArray(trace.steps).flatMap(({ index: step, occurrence }): readonly Missed[] => {
    if (occurrence.type !== 'event') return [];
    const { event, process } = occurrence;
    const id = idOf(eventName(event));
    const before = id === null ? undefined : processOf(worldAt(trace, step - 1), process);
    if (id === null || !isRunning(before)) return [];
    if (resultOf(before.state, event) === resultOf(withRules(before.state), event)) return [];
    const about = event.kind === 'message' ? { ...plainIn(event.message), from: nameIn(trace, event.from) } : {};
    return [{ step, process, says: { id, values: { ...about, name: nameIn(trace, process) } } }];
  });
  const crashes = toArray(trace.interventions).filter(({ act }) => act.type === 'crash');
  const isBeforeCrash = ({ step, process }: Missed): boolean =>
    crashes.some((crash) => crash.step > step && 'process' in crash.act && crash.act.process === process);
  return [...new Set(all.map(({ says }) => says.id))].flatMap((id) => {
    const alike = all.filter(({ says }) => says.id === id);
    // A rule about the disk matters to the process that crashes. The last step has its alarm anyway.
    return alike.findLast(isBeforeCrash) ?? alike.findLast(({ step }) => step < trace.steps.length - 1) ?? alike;
  });
}

const plainIn = (message: ProtocolTypes['message']): Facts =>
  Object.fromEntries(Object.entries(message).filter(([, value]) => typeof value !== 'object'));
