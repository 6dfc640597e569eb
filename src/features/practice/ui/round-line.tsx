import type { JSX, ReactNode } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { protocolNameIn } from '../../../engine/story/protocol-name';
import { type Exercise, historyIn } from '../model/exercise';
import { attemptsAt, isSuccess, type Level, levelOf, outcomeOf, type Progress } from '../model/progress';
import { type Item, questionOf, type Round, slotsIn } from '../model/round';
import { studentOf } from '../model/students';
import { useLearner } from './learner';
import { useStudyState } from './use-study';
import { useWhen } from './use-when';

interface RoundLineProps {
  readonly exercise: Exercise;
  readonly right?: ReactNode;
  readonly children: ReactNode;
}

export function RoundLine({ exercise: { entry, prompts, own }, right, children }: RoundLineProps): JSX.Element {
  const t = useWords();
  const hasHistory = (own?.stop.history ?? historyIn(prompts[0])) !== null;
  const { name, variant } =
    hasHistory || own?.stop.hasNoRun
      ? { name: t(hasHistory ? 'study.sheet.history' : 'study.homework.untitled'), variant: '' }
      : protocolNameIn(entry, prompts[0].past, t);
  return (
    <div className="study-line">
      <strong>
        {name} {variant && <small>{variant}</small>}
      </strong>
      {children}
      {right}
    </div>
  );
}

/** On a shared device, the next student must see whose answers these are. */
export function StudentName({ round }: { readonly round: Round }): JSX.Element | null {
  const student = studentOf(round).trim();
  return student === '' ? null : (
    <bdi className="study-name" title={student} data-testid="study-name">
      {student}
    </bdi>
  );
}

/** More dots do not fit on a phone. */
const mostDots = 10;

/** The total never changes. A question that returns has the dot of its first time. */
export function Position(round: Round): JSX.Element {
  const t = useWords();
  const progress = useStudyState((state) => state.progress);
  const slots = slotsIn(round);
  const item = round.items[round.position];
  const present = slots.findIndex((slot) => item && slot.includes(item));
  return (
    <>
      <StudentName round={round} />
      {slots[present]?.[0] === item ? (
        <span>{t('study.position', { number: present + 1, all: slots.length })}</span>
      ) : (
        <em>{t(present < 0 ? 'study.extra' : 'study.onceMore')}</em>
      )}
      {slots.length <= mostDots && (
        <span className="study-dots" aria-hidden="true">
          {slots.map((slot, i) => (
            <i
              key={slot[0]?.id}
              className="study-level"
              data-level={levelIn(round, slot, progress)}
              data-present={i === present || undefined}
            />
          ))}
        </span>
      )}
    </>
  );
}

/** An assignment does not ask for the key points. */
function levelIn({ assignment }: Round, slot: readonly Item[], progress: Progress): Level {
  const last = slot.findLast(({ result }) => result !== null);
  if (last === undefined) return 'new';
  if (assignment === null) return levelOf(progress, questionOf(last));
  return last.result?.isRight ? 'explained' : 'learning';
}

/** When the user last missed this question, or when it comes back. */
export function Return({ item, round }: { readonly item: Item; readonly round: Round }): JSX.Element | null {
  const t = useWords();
  const when = useWhen();
  const { progress, calendar, plan } = useLearner();
  const last = attemptsAt(progress, questionOf(item)).at(-1);
  const dueDay = plan.dueDays.get(questionOf(item));
  if (last === undefined || dueDay === undefined || round.assignment !== null) return null;
  // The ticks of the key points will still change the date.
  if (item.result?.isRight && item.result.points && item.said === undefined) return null;
  const isRepeated = round.items.slice(round.position + 1).some((other) => questionOf(other) === questionOf(item));
  const before = isSuccess(last)
    ? ''
    : t('study.missed', { outcome: outcomeOf(last), when: when(calendar.dayOf(last.at)) });
  return (
    <span className="study-return">
      {item.result === null ? before : isRepeated ? t('study.returnsSoon') : t('study.returns', { when: when(dueDay) })}
    </span>
  );
}
