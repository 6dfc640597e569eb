import { type JSX, type ReactNode, useMemo } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { plainText, type StopName } from '../../../engine/lessons/lesson';
import type { KeyPoints } from '../../../engine/lessons/stop-text';
import { Check } from '../../../ui/controls';
import { Chevron } from '../../../ui/controls/chevron';
import { useLessonName } from '../../../ui/hooks/use-lesson-name';
import { questionOf, type Round } from '../model/round';
import { type Subject, subjectsOf } from '../model/subjects';
import { PointText } from './point-text';
import { RelatedLinks } from './related-links';
import { Position } from './round-line';
import { RouteLink } from './route-link';
import { toggled } from './toggled';
import { useStudy } from './use-study';

interface PaperProps {
  readonly round: Round;
  readonly title: string;
  readonly lead: string;
  /** At the end of the round's line. */
  readonly corner: ReactNode;
  readonly children: ReactNode;
}

interface KeyPointsPageProps extends Omit<PaperProps, 'title'> {
  readonly keyPoints: KeyPoints;
  readonly figure: ReactNode;
  /** Null if the user only reads the points. */
  readonly tick: ((said: number[]) => void) | null;
}

/** The key points of a flash card or an answered question. Its child is the button that goes on. */
export function KeyPointsPage({ keyPoints, figure, tick, children, ...paper }: KeyPointsPageProps): JSX.Element {
  const t = useWords();
  const lessonName = useLessonName();
  const { main, cards } = useStudy();
  const { round } = paper;
  const { title, points, notes, followUp } = keyPoints;
  const said = round.items[round.position]?.said ?? [];
  const current = useSubject(round);
  // A lesson or another card could give away the next answer of an assignment.
  const subject = round.assignment === null ? current : undefined;
  const related = subject && <RelatedLinks id={subject.id} cards={cards} main={main} />;
  return (
    <QuestionPaper {...paper} title={title}>
      <div className="study-points" data-figure={figure ? true : undefined}>
        <ul data-plain={tick === null || undefined}>
          {points.map((point, i) => (
            <li key={plainText(point)}>
              {tick ? (
                <Check checked={said.includes(i)} onChange={() => tick(toggled(said, i))}>
                  <PointText point={point} />
                </Check>
              ) : (
                <PointText point={point} />
              )}
            </li>
          ))}
        </ul>
        {figure && <div className="study-points-figure">{figure}</div>}
        <div className="study-further">
          {/* Below a folded follow-up, it would read as the reply. */}
          {notes && <p className="study-notes">{notes}</p>}
          {followUp ? (
            <details onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}>
              <summary>{t('study.explain.next', { question: followUp.asks })}</summary>
              <p>{followUp.reply}</p>
              {related}
            </details>
          ) : (
            related
          )}
        </div>
        <div className="study-onward">
          {children}
          {subject?.lesson && (
            <RouteLink
              main={main}
              to={{ screen: 'lesson', id: subject.lesson.id, stop: stopOf(subject) }}
              data-testid="study-lesson"
            >
              {t('course.onward.lesson', { title: lessonName(subject.lesson) })} <Chevron />
            </RouteLink>
          )}
        </div>
      </div>
    </QuestionPaper>
  );
}

/** Where its lesson has it. A question that the lesson only lists leads to the start. */
const stopOf = ({ id, source, lesson }: Subject): StopName =>
  source.kind === 'card' ? source.stop : (lesson?.questionStops?.[id] ?? 0);

/** The page may have scrolled to the button that has led here. */
function beginAt(heading: HTMLElement | null): void {
  if (heading === null) return;
  heading.focus({ preventScroll: true });
  window.scrollTo(0, 0);
}

/** A question of a round as an interviewer asks it, without a run. */
export function QuestionPaper({ round, title, lead, corner, children }: PaperProps): JSX.Element {
  const t = useWords();
  const part = useSubject(round)?.lesson?.part;
  return (
    <>
      <div className="study-line">
        <strong>{part && t(`course.part.${part}`)}</strong>
        <Position {...round} />
        {corner}
      </div>
      <div className="study-paper study-card">
        <h1 data-testid="study-claim" tabIndex={-1} ref={beginAt}>
          {title}
        </h1>
        <p className="study-lead">{lead}</p>
        {children}
      </div>
    </>
  );
}

/** Undefined for a teacher's own question. */
function useSubject({ items, position }: Round): Subject | undefined {
  const study = useStudy();
  const id = questionOf(items[position] ?? { id: '' });
  return useMemo(() => subjectsOf(study).find((subject) => subject.id === id), [study, id]);
}
