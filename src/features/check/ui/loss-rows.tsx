import { type JSX, type PropsWithChildren, useState } from 'react';
import type { Question } from '../../../engine/checker/check';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Report } from '../../../engine/findings/job';
import { boundsText, lossText } from '../../../engine/findings/loss-plan';
import type { Planned } from '../../../engine/findings/plan';
import { useWords } from '../../../engine/i18n/use-words';
import { usePageStore } from '../../../state/page/use-page';
import { Chevron } from '../../../ui/controls/chevron';
import type { Checker } from './checker-ports';
import { openPreparedRun } from './open-prepared-run';
import { SearchResult } from './search-result';
import { useHarmSearch } from './use-harm-search';

interface LossRowsProps {
  readonly entry: ProtocolEntry;
  readonly checker: Checker;
  readonly plans: readonly Planned[];
  reportOn(question: Question): Report | undefined;
}

/** The end of the table of rules: a row for each value that a disk can lose. A click plays the harm. */
export function LossRows({ entry, checker, plans, reportOn }: LossRowsProps): JSX.Element | null {
  const t = useWords();
  const page = usePageStore();
  if (plans.length === 0 && entry.emptyDiskRun === undefined) return null;
  return (
    <tbody data-testid="losses">
      <tr className="checker-losses">
        <th scope="col">{t('check.table.loss')}</th>
        <th scope="col">{t('check.table.harm')}</th>
      </tr>
      {plans.map((plan) => (
        <LossRow key={plan.inquiry.loss} label={lossText(plan, t)}>
          <Harm {...{ plan, checker }} report={plan.question ? reportOn(plan.question) : undefined} />
        </LossRow>
      ))}
      {entry.emptyDiskRun !== undefined && (
        <LossRow label={t('check.table.emptyDisk')}>
          <button type="button" onClick={() => openPreparedRun(page, entry, checker)}>
            <span>
              {t('check.reached.lost-write')}
              <Chevron />
            </span>
            <small>{t('check.table.prepared')}</small>
          </button>
        </LossRow>
      )}
    </tbody>
  );
}

function LossRow({ label, children }: PropsWithChildren<{ readonly label: string }>): JSX.Element {
  const t = useWords();
  return (
    <tr>
      <th scope="row">{label}</th>
      <td data-heading={t('check.table.harm')}>{children}</td>
    </tr>
  );
}

function Harm({
  plan,
  checker,
  report,
}: {
  readonly plan: Planned;
  readonly checker: Checker;
  readonly report: Report | undefined;
}): JSX.Element {
  const t = useWords();
  // These rows are the last that the table searches, so a click does not wait for their turn.
  const [isWanted, want] = useState(false);
  const { progress, finding: own } = useHarmSearch(plan, checker, isWanted);
  const finding = own ?? (report?.type === 'finding' ? report.finding : null);
  if (finding !== null && finding.type !== 'found')
    return (
      <>
        <strong>{t(finding.type === 'never' ? 'check.harm.none' : 'check.table.stopped')}</strong>
        <br />
        <small>{boundsText(plan, t)}</small>
      </>
    );
  return (
    <button type="button" onClick={() => want(true)}>
      <SearchResult plan={plan} report={progress ? { type: 'progress', progress } : report} />
    </button>
  );
}
