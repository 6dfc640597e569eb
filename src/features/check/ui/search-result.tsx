import { type JSX, useMemo } from 'react';
import type { Report } from '../../../engine/findings/job';
import type { Planned } from '../../../engine/findings/plan';
import { givenText, harmText, linesOf, needsText, replayIn } from '../../../engine/findings/row-words';
import { dangerText } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import { Chevron } from '../../../ui/controls/chevron';

/** What a search of the table of rules has found, or how far it has come. */
export function SearchResult({
  plan,
  report,
}: {
  readonly plan: Planned;
  readonly report: Report | undefined;
}): JSX.Element {
  const t = useWords();
  const finding = report?.type === 'finding' ? report.finding : null;
  // This plays the run, and the table renders at each report of another row.
  const harm = useMemo(
    () => finding?.type === 'found' && harmText(plan, finding.what, linesOf(plan, replayIn(plan, finding), t), t),
    [plan, finding, t],
  );
  if (report?.type === 'failure') return <>{`${t('check.failure')} ${report.message}`}</>;
  const count = report?.type === 'progress' ? report.progress.standsFor : null;
  return (
    <>
      {finding === null ? (
        <small>{count === null ? t('check.running') : t('check.table.soFar', { count })}</small>
      ) : (
        <span>
          {harm || t(`check.table.${finding.type}`)}
          <Chevron />
        </span>
      )}
      <small>{plan.start && dangerText({ entry: plan.entry, run: plan.start }, t)}</small>
      <small>{finding?.type === 'found' && needsText(plan, finding, t)}</small>
      <small>{givenText(plan, t)}</small>
    </>
  );
}
