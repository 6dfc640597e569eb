import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Decided } from '../../checker/decided';
import type { Sentence } from '../../kernel/describe';
import type { Model } from '../../kernel/model';
import type { Facts } from '../../kernel/protocol';
import { worldAt } from '../../kernel/run';
import { toArray } from '../../kernel/vector';
import { hasCutLink, nameIn } from '../../kernel/world';
import { orderSentence, timersSentence } from '../../player/check-words';
import { decisionIn, inMs, lastDecision } from '../../player/checking';
import type { AnyTrace } from '../../player/contract';
import { instantOf } from '../../player/timeline';
import { usePlayer, usePlayerStore } from '../../player/use-player';
import type { Job, StartJob } from './job';

export type Decision = Extract<Decided, { readonly type: 'decided' }>;

/** When the current run was decided, if the checker has been asked. */
export function useDecision(): Decided | null {
  const last = useStore(lastDecision);
  return usePlayer((state) => decisionIn(state, last));
}

interface Deciding {
  /** The error of the worker. */
  readonly failure: string | null;
  /** The situations of all searches so far, as far as they have reported them. */
  readonly count: number;
}

/** Asks when a run was decided, after a pause. Null asks nothing. */
export function useDeciding(
  start: StartJob,
  trace: AnyTrace | null,
  { seconds }: Pick<Job, 'seconds'>,
  pauseMs = 0,
): Deciding {
  const player = usePlayerStore();
  const [failure, setFailure] = useState<string | null>(null);
  const [count, setCount] = useState(0);
  useEffect(() => {
    if (trace === null) return;
    let [earlier, last] = [0, 0];
    const { setup, interventions, steps } = trace;
    const run = { setup, acts: toArray(interventions), steps: steps.length };
    let cancel = (): void => clearTimeout(timer);
    const timer = setTimeout(() => {
      cancel = start({ type: 'decide', protocol: setup.protocol, run, seconds, walkSeconds: 0 }, (report) => {
        if (report.type === 'decision') lastDecision.setState({ player, trace, decided: report.decided });
        if (report.type === 'failure') setFailure(report.message);
        if (report.type !== 'progress') return;
        // Each search counts from zero.
        if (report.progress.states < last) earlier += last;
        last = report.progress.states;
        setCount(earlier + last);
      });
    }, pauseMs);
    return () => cancel();
  }, [player, start, trace, seconds, pauseMs]);
  return { failure, count };
}

export const said = (id: string, values: Facts = {}): Sentence => ({ id: `check.decided.${id}`, values });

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
