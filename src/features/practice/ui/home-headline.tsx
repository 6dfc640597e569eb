import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { ScreenTitle } from '../../../ui/screen/screen-title';
import { interviewDayOf } from '../model/calendar';
import { chosenOf, type Learner, storedList } from '../model/next-round';
import { changeIn, type Outlook, outlookOf } from '../model/outlook';
import { type Level, levelOf } from '../model/progress';
import { useStudyState } from './use-study';
import { useWhen } from './use-when';

/** What the last round has changed, what is left, and how far the user has come. */
export function HomeHeadline({ learner }: { readonly learner: Learner }): JSX.Element {
  const t = useWords();
  const { progress, round, calendar } = learner;
  const change = useStudyState((state) => state.hasFinished) && round && changeIn(round, progress);
  const outlook = outlookOf(learner);
  const interviewDay = interviewDayOf(progress, calendar);
  // An address can show another list than the plan has, and the headline speaks of the plan.
  const counted = chosenOf(interviewDay === null ? learner : { ...learner, list: storedList(progress) });
  const all = counted.map(({ id }) => levelOf(progress, id));
  const countOf = (level: Level): number => all.filter((each) => each === level).length;
  const hasBoth = outlook.kind === 'today' && outlook.fresh > 0 && outlook.repeated > 0;
  return (
    <>
      <ScreenTitle data-testid="study-claim">
        {change && (
          <>
            <span>{t(`study.change.${change.kind}`, { count: change.count })}</span>{' '}
          </>
        )}
        <span>{useOutlookText(outlook)}</span>
      </ScreenTitle>
      <p className="study-lead">
        {hasBoth && t('study.home.alsoRepeat', { count: outlook.repeated })}{' '}
        {interviewDay !== null && t('study.home.daysLeft', { days: interviewDay - calendar.today })}{' '}
        {countOf('new') === all.length
          ? t('study.sheet.how')
          : t('study.home.standing', {
              all: all.length,
              explained: countOf('explained'),
              learning: countOf('learning'),
            })}
      </p>
    </>
  );
}

function useOutlookText(outlook: Outlook): string {
  const t = useWords();
  const when = useWhen();
  switch (outlook.kind) {
    case 'noTopic':
    case 'firstVisit':
      return t(`study.outlook.${outlook.kind}`);
    case 'today':
      return t(`study.outlook.${outlook.fresh > 0 ? 'fresh' : 'repeated'}`, {
        count: outlook.fresh || outlook.repeated,
      });
    case 'due':
    case 'toLearn':
      return t(`study.outlook.${outlook.kind}`, { count: outlook.count });
    case 'done':
      return outlook.backOn === null
        ? t('study.outlook.done')
        : t('study.outlook.back', { when: when(outlook.backOn) });
  }
}
