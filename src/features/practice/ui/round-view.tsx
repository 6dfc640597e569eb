import { type JSX, type ReactNode, useMemo, useState } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { carrying } from '../../../engine/lessons/carrier';
import type { FlashCard } from '../../../engine/lessons/flash-cards';
import { problemText } from '../../../engine/scenario/transcript';
import { protocolNameIn } from '../../../engine/story/protocol-name';
import { playRoute } from '../../../state/page/route';
import { Button, Notice } from '../../../ui/controls';
import { type Exercise, historyIn } from '../model/exercise';
import { poseTask } from '../model/pose-task';
import { isSuccess, outcomeOf, recallOf } from '../model/progress';
import { type Item, itemOf, questionOf, type Round, scoreOf, signOf, taskOf } from '../model/round';
import { standingOf } from '../model/schedule';
import { CardView } from './card-view';
import { ExerciseView } from './exercise-view';
import { Explain } from './explain';
import { LateFigure } from './figure/late-figure';
import { useLibraryFor } from './library-for';
import { RoundEnd, RoundStart } from './round-ends';
import { answer, askAboutRun, record, similarTask, tickPoints } from './study-actions';
import { changeRound, type StudyState } from './study-store';
import { useStudy, useStudyState } from './use-study';
import { useWhen } from './use-when';

export interface RoundProps {
  readonly name: string;
  readonly round: Round;
}

export function RoundView({ name, round }: RoundProps): JSX.Element {
  const item = round.items[round.position];
  const card = useStudy().cards.find(({ id }) => item && id === questionOf(item));
  if (round.position < 0) return <RoundStart name={name} round={round} />;
  if (item && card) return <CardItem key={round.position} {...{ name, round, item, card }} />;
  return item ? (
    <ItemView key={`${round.position} ${item.id}`} {...{ name, round, item }} />
  ) : (
    <RoundEnd name={name} round={round} />
  );
}

function CardItem({
  name,
  round,
  item,
  card,
}: RoundProps & { readonly item: Item; readonly card: FlashCard }): JSX.Element {
  const t = useWords();
  const part = useStudy().lessons.find(({ id }) => id === card.lesson)?.part;
  return (
    <>
      <div className="study-line">
        <strong>{part && t(`course.part.${part}`)}</strong>
        <Position {...round} />
        <Return item={item} round={round} />
      </div>
      <CardView {...{ name, round, card }} />
    </>
  );
}

function ItemView({ name, round, item }: RoundProps & { readonly item: Item }): JSX.Element {
  const t = useWords();
  const study = useStudy();
  const { given, result } = item;
  const { items, position } = round;
  const task = JSON.stringify(taskOf(item));
  const library = useLibraryFor([item]);
  // The answers in `items` change, and must not pose the task again.
  const [tasks] = useState(items);
  const posed = useMemo(
    () => carrying({ type: 'tasks', tasks }, () => poseTask(JSON.parse(task), library, '')),
    [task, tasks, library],
  );
  const goOn = (more: readonly Item[] = []): void =>
    changeRound(study.store, name, {
      ...round,
      items: items.toSpliced(position + 1, 0, ...more),
      position: position + 1,
    });
  const next = (
    <Button kind="primary" data-testid="study-next" onClick={() => goOn()}>
      {t(position + 1 < items.length ? 'study.next' : 'study.finish')}
    </Button>
  );
  if (!posed.ok)
    return (
      <div className="study-paper">
        <Notice tone="error">
          {t('study.notPosed', { line: posed.problem.line, problem: problemText(posed.problem, t) })}
        </Notice>
        {next}
      </div>
    );
  const exercise = posed.value;
  const { source } = exercise;
  const isAssigned = round.assignment !== null;
  const tick = (said: number[]): void => {
    tickPoints(study.store, name, round, said);
    if (source && result && !item.isLookedUp)
      record(study.store, { ...source, ...result, said: recallOf(said.length, exercise.points.length).said });
  };
  const save = (moves: string[]): void =>
    changeRound(study.store, name, { ...round, items: items.with(position, { ...item, moves }) });
  const moves = { saved: item.moves ?? [], save };
  const hasFigure = Boolean(exercise.figure && (item.said || exercise.points.length === 0));
  return (
    <>
      <RoundLine exercise={exercise} right={<Return item={item} round={round} />}>
        <Position {...round} />
      </RoundLine>
      <ExerciseView
        {...{ exercise, given, isAssigned, hasFigure, moves }}
        answer={(text) => answer(study, name, exercise, text)}
      >
        <Explain
          exercise={exercise}
          isRight={result?.isRight === true}
          isAssigned={isAssigned}
          said={item.said}
          tick={tick}
        />
        {hasFigure && (
          <LateFigure exercise={exercise}>
            <div className="study-figure-room" />
          </LateFigure>
        )}
        <div className="study-onward">
          {source && !isAssigned && (
            <Button onClick={() => goOn([itemOf(similarTask(study, exercise))])}>{t('study.similar')}</Button>
          )}
          {next}
        </div>
      </ExerciseView>
    </>
  );
}

/** A question about the user's own run. */
export function LiveView({ exercise, given, asked }: NonNullable<StudyState['live']>): JSX.Element {
  const t = useWords();
  const study = useStudy();
  const { store, main } = study;
  const leave = (): void => main.getState().navigate(playRoute);
  return (
    <>
      <RoundLine exercise={exercise}>{t('study.live.title')}</RoundLine>
      <ExerciseView
        {...{ exercise, given }}
        answer={(text) => store.setState({ live: { exercise, given: [text], asked } })}
      >
        <div className="study-onward">
          <Button onClick={() => askAboutRun(study)}>{t('study.live.another')}</Button>
          <Button kind="primary" data-testid="study-next" onClick={leave}>
            {t('study.leave')}
          </Button>
        </div>
      </ExerciseView>
    </>
  );
}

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

/** A round of practice with all its repeats. More dots do not fit on a phone. */
const mostDots = 10;

function Position({ items, position }: Round): JSX.Element {
  const t = useWords();
  return (
    <>
      <span>{t('study.position', { number: position + 1, all: items.length })}</span>
      {items.length <= mostDots && <Dots items={items} position={position} />}
    </>
  );
}

function Dots({ items, position }: Pick<Round, 'items' | 'position'>): JSX.Element {
  return (
    <span className="study-dots" aria-hidden="true">
      {items.map((item, i) => (
        <i key={item.id} data-score={scoreOf(item)} data-present={i === position || undefined}>
          {item.result && signOf(item)}
        </i>
      ))}
    </span>
  );
}

/** When the user last missed this question, or when it comes back. */
function Return({ item, round }: { readonly item: Item; readonly round: Round }): JSX.Element | null {
  const t = useWords();
  const when = useWhen();
  const { attempts, dueAt } = standingOf(
    useStudyState((state) => state.progress),
    questionOf(item),
  );
  const last = attempts.at(-1);
  if (last === undefined || dueAt === null || round.assignment !== null) return null;
  const isRepeated = round.items.slice(round.position + 1).some((other) => questionOf(other) === questionOf(item));
  const before = isSuccess(last) ? '' : t('study.missed', { outcome: outcomeOf(last), when: when(last.at) });
  return (
    <span className="study-return">
      {item.result === null ? before : isRepeated ? t('study.returnsSoon') : t('study.returns', { when: when(dueAt) })}
    </span>
  );
}
