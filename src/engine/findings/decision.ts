import type { Decided } from '../checker/decided';
import type { Model } from '../contract/model';
import type { Facts } from '../kernel/protocol';
import { worldAt } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import { hasCutLink, nameIn } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import { instantOf } from '../runs/timeline';
import { orderSentence, timersSentence } from './check-words';
import { inMs } from './in-ms';

export type Decision = Extract<Decided, { readonly type: 'decided' }>;

export const said = (id: string, values: Facts = {}): Sentence => ({ id: `decided.${id}`, values });

/** “After the deciding step at 5.7 ms, only commit was possible.” */
export const onlySentence = ({ outcome, step }: Decision, trace: AnyTrace): Sentence =>
  said('only', { outcome, ms: inMs(instantOf(trace, step)) });

/** “C was the first to know it, 3 steps and 1.2 ms later.” */
export const knownSentence = ({ outcome, step, known, by }: Decision, trace: AnyTrace): Sentence =>
  said(known === step ? 'atOnce' : 'later', {
    ...{ name: nameIn(trace, by), outcome, steps: known - step },
    ms: inMs(instantOf(trace, known) - instantOf(trace, step)),
  });

/** What the searches have assumed besides their numbers of faults. Each sentence comes once. */
export function assumptionsOf({ bounds, step }: Decision, trace: AnyTrace, model: Model): readonly Sentence[] {
  const stake = model.stake?.(trace);
  const all = [
    ...bounds.map((each) => (each.detours === 0 ? said('oneOrder') : orderSentence(each))),
    ...bounds.map((each) => timersSentence({ model, bounds: each })),
    ...(stake?.outage ? [said('outage')] : []),
    ...(stake?.requests?.length ? [said('rival')] : []),
    ...(hasCutLink(worldAt(trace, step)) ? [said('cut')] : []),
    ...(stake?.goesOn === 'always' ? [] : [said('untilKnown')]),
    said('beyond'),
  ];
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
}
