import { useEffect, useState } from 'react';
import type { Decided } from '../../../engine/checker/decided';
import type { Job, StartJob } from '../../../engine/findings/job';
import { toArray } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { decisionIn } from '../../../state/page/checking';
import { usePage, usePageStore } from '../../../state/page/use-page';
import { usePlayer } from '../../../state/player/use-player';

/** When the current run was decided, if the checker has been asked. */
export function useDecision(): Decided | null {
  const last = usePage((page) => page.decision);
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
  const page = usePageStore();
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
        if (report.type === 'decision') page.setState({ decision: { trace, decided: report.decided } });
        if (report.type === 'failure') setFailure(report.message);
        if (report.type !== 'progress') return;
        // Each search counts from zero.
        if (report.progress.states < last) earlier += last;
        last = report.progress.states;
        setCount(earlier + last);
      });
    }, pauseMs);
    return () => cancel();
  }, [page, start, trace, seconds, pauseMs]);
  return { failure, count };
}
