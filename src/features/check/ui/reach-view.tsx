import { type JSX, useMemo } from 'react';
import { whyRefused } from '../../../engine/checker/why-refused';
import { reachId, type Wanted } from '../../../engine/contract/reach';
import type { Inquiry } from '../../../engine/findings/inquiry';
import { planned, subjectOf } from '../../../engine/findings/plan';
import { stoppedAtStart } from '../../../engine/findings/reach-plan';
import { protocolName } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import { firstCluster } from '../../../engine/runs/before-joins';
import { currentTrace } from '../../../engine/runs/selectors';
import { checkDialogs, openInquiry } from '../../../state/page/checking';
import { usePage, usePageStore } from '../../../state/page/use-page';
import { usePlayer } from '../../../state/player/use-player';
import { Answer } from './answer';
import { BoundsFields } from './bounds-fields';
import type { Checker } from './checker-ports';
import { FormAndAnswer } from './form-and-answer';
import { GoalField } from './goal-field';

/** “Can this happen?” The route keeps the question with its start, so that it is still there after the user has watched the answer. */
export function ReachView({ checker }: { readonly checker: Checker }): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const trace = usePlayer(currentTrace);
  const { entry, setup } = usePlayer(firstCluster);
  const inquiry = usePage(({ where: { route } }) =>
    route.screen === 'check' && route.inquiry?.sought ? route.inquiry : null,
  );
  const own = inquiry?.own ?? setup;
  const subject = useMemo(() => subjectOf(checker, own.protocol), [checker, own]);
  const plan = useMemo(() => subject && inquiry && planned(subject, inquiry), [subject, inquiry]);
  const refusal = subject && whyRefused(subject.model, trace.head.world);
  const usual = { protocol: own.protocol, own, rule: null, isOwn: true };
  const show = (next: Inquiry): void =>
    page.getState().navigate({ screen: 'check', id: checkDialogs.reach, inquiry: next });
  const seek = (wanted: readonly Wanted[]): void =>
    show({
      ...usual,
      goal: reachId,
      sought: { wanted, stopped: inquiry?.sought?.stopped ?? stoppedAtStart({ ...trace, setup }) },
    });
  return (
    <>
      <div className="checker-head">
        <h1 tabIndex={-1}>{t('check.show.reach')}</h1>
      </div>
      <p className="checker-reason">
        {subject?.model.reach
          ? t(refusal ?? 'check.about.reach')
          : t('check.noModel', { name: t(protocolName(entry)) })}
      </p>
      {subject?.model.reach && !refusal && (
        <GoalField context={{ ...subject, setup: own }} wanted={plan?.wanted ?? []} seek={seek} />
      )}
      {plan && !refusal && (
        <FormAndAnswer
          fields={
            <BoundsFields
              plan={plan}
              inquiry={plan.inquiry}
              change={(changes) => show({ ...plan.inquiry, ...changes })}
            />
          }
        >
          <Answer
            plan={plan}
            checker={checker}
            ask={(goal) => openInquiry(page, { ...usual, goal })}
            bound={(changes) => show({ ...plan.inquiry, bounds: { ...plan.inquiry.bounds, ...changes } })}
          />
        </FormAndAnswer>
      )}
    </>
  );
}
