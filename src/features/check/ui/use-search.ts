import { useEffect, useState } from 'react';
import type { Finding, Question } from '../../../engine/checker/check';
import type { Progress } from '../../../engine/checker/search';
import { type Job, patience, type Report, type StartJob } from '../../../engine/findings/job';

/** Findings by their question, so that the way back shows its answer at once. */
const findings = new Map<string, Finding>();
const mostFindings = 200;

export const knownFinding = (question: Question): Finding | undefined => findings.get(JSON.stringify(question));

/** Starts a search and remembers its answer. A search that has stopped is not remembered: more time might end it. */
export function startSearch(
  start: StartJob,
  question: Question,
  time: Pick<Job, 'seconds' | 'walkSeconds'>,
  report: (report: Report) => void,
): () => void {
  return start({ type: 'check', protocol: question.start.setup.protocol, question, ...time }, (next) => {
    if (findings.size >= mostFindings) findings.clear();
    if (next.type === 'finding' && next.finding.type !== 'stopped')
      findings.set(JSON.stringify(question), next.finding);
    report(next);
  });
}

export interface Search {
  readonly progress: Progress | null;
  readonly finding: Finding | null;
  readonly failure: string | null;
}

/** The user can click a number several times before a search starts. */
const pauseMs = 200;

/** Searches while `isOn`. Another question cancels the search. */
export function useSearch(start: StartJob, question: Question | null, isOn: boolean): Search {
  const [last, setLast] = useState<{ readonly question: Question; readonly report: Report } | null>(null);
  const known = question === null ? undefined : knownFinding(question);
  const isWanted = isOn && known === undefined;
  useEffect(() => {
    if (question === null || !isWanted) return;
    let cancel = (): void => clearTimeout(timer);
    const timer = setTimeout(() => {
      cancel = startSearch(start, question, patience, (report) => setLast({ question, report }));
    }, pauseMs);
    setLast(null);
    return () => cancel();
  }, [start, question, isWanted]);
  const report = last?.question === question ? last.report : null;
  return {
    progress: report?.type === 'progress' ? report.progress : null,
    finding: known ?? (report?.type === 'finding' ? report.finding : null),
    failure: report?.type === 'failure' ? report.message : null,
  };
}
