import type { Handling, Line, Outcome, Value } from '../../engine/contract/algorithm';
import { assert } from '../../engine/kernel/assert';
import type { ProcessId } from '../../engine/kernel/ids';
import type { Effect, Facts, ProtocolTypes, RuleId } from '../../engine/kernel/protocol';
import type { Sentence } from '../../engine/kernel/sentence';
import { nameIn, type Setup } from '../../engine/kernel/world';

// What the lines of an algorithm read from a step, and how they answer.

export const effectsOf = <P extends ProtocolTypes, T extends Effect<P>['type']>({ effects }: Handling<P>, type: T) =>
  effects.filter((effect): effect is Extract<Effect<P>, { readonly type: T }> => effect.type === type);

/** The facts of the first of these rules that has decided in the step. */
export function factsOf<P extends ProtocolTypes>(step: Handling<P>, ...rules: readonly RuleId[]): Facts | undefined {
  for (const effect of step.effects) if (effect.type === 'because' && rules.includes(effect.rule)) return effect.facts;
  return undefined;
}

export const fired = <P extends ProtocolTypes>(step: Handling<P>, ...rules: readonly RuleId[]): boolean =>
  factsOf(step, ...rules) !== undefined;

/** Whether a chart has run one of these actions. */
export const did = <P extends ProtocolTypes>(step: Handling<P>, ...names: readonly string[]): boolean =>
  step.moves().some(({ actions }) => actions.some(({ name }) => names.includes(name)));

/** Whether a chart has taken a transition with one of these guards. */
export const passed = <P extends ProtocolTypes>(step: Handling<P>, ...guards: readonly string[]): boolean =>
  step.moves().some(({ guard }) => guard !== null && guards.includes(guard));

/** The facts of a milestone, if the step has reached it. */
export function reached<P extends ProtocolTypes>(step: Handling<P>, milestone: P['milestone']): Facts | undefined {
  for (const effect of step.effects) if (effect.type === 'reach' && effect.milestone === milestone) return effect.facts;
  return undefined;
}

export const started = <P extends ProtocolTypes>({ effects }: Handling<P>, timer: P['timer']): boolean =>
  effects.some((effect) => effect.type === 'startTimer' && effect.timer === timer);

/** The message that has arrived, in a handler of these types. */
export function arrival<P extends ProtocolTypes, T extends P['message']['type']>(
  { event }: Handling<P>,
  ...types: readonly T[]
): P['message'] & { readonly type: T } {
  assert(
    event?.kind === 'message' && types.includes(event.message.type as T),
    'a line reads the message of its handler',
  );
  return event.message as P['message'] & { readonly type: T };
}

export function senderOf<P extends ProtocolTypes>({ event }: Handling<P>): ProcessId {
  assert(event?.kind === 'message', 'only a message has a sender');
  return event.from;
}

export const none: Sentence = { id: 'algorithm.none', values: {} };
const nobody: Sentence = { id: 'algorithm.nobody', values: {} };

/** The names of processes, or "nobody". */
export function namesOf<P extends ProtocolTypes>(setup: Setup<P>, ids: number | null | readonly number[]): Value {
  const names = [ids ?? []].flat().map((id) => nameIn({ setup }, id));
  return names.join(' ') || nobody;
}

/** "2 of 3". */
export const countOf = (have: number, all: number): Sentence => ({ id: 'algorithm.count', values: { have, all } });

/** A condition, as in "1 ≠ 2: yes". Take the answer from what the step did, and never compute it again. */
export const asks = (holds: boolean, value?: Value): Outcome => (value === undefined ? { holds } : { holds, value });

/** A line that sends messages of these types. It shows the receivers. */
export function sends<P extends ProtocolTypes>(
  step: Handling<P>,
  ...types: readonly P['message']['type'][]
): Outcome | false {
  const to = step.effects.flatMap((each) =>
    each.type === 'send' && types.includes(each.message.type) ? [each.to] : [],
  );
  return to.length > 0 && { value: `→ ${[...new Set(to)].map((id) => nameIn(step, id)).join(' ')}` };
}

/** Marks the line to light, if it has run. */
export const deciding = (outcome: Outcome | boolean, decides = true): Outcome | false =>
  outcome && { ...(outcome === true ? {} : outcome), decides };

/** A condition that is lit if it holds. */
export const decidesIf = (holds: boolean, value?: Value): Outcome => ({ ...asks(holds, value), decides: holds });

/** A line whose condition holds if one of its rules has decided. */
export const ifRule = <P extends ProtocolTypes>(id: string, ...rules: readonly RuleId[]): Line<P> => ({
  id,
  rules,
  ran: (step) => decidesIf(fired(step, ...rules)),
});
