import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { letterOf, textOf, titleOf } from '../../../../engine/lessons/lesson-text';
import type { PerformedStop } from '../../../../engine/lessons/perform-lesson';
import { positionAfter, stretchOf } from '../../../../engine/lessons/position';
import { usePage } from '../../../../state/page/use-page';
import { usePlayer } from '../../../../state/player/use-player';
import { KeyPointList } from '../lesson/key-points';
import { Phrases, Prose } from '../lesson/prose';
import { StopPicture } from '../picture/stop-picture';
import { progressIn } from '../picture/stretch-player';
import type { LessonTalkProps } from './lesson-talk';

interface SlideProps extends Omit<LessonTalkProps, 'move'> {
  readonly stop: PerformedStop;
  reset(): void;
}

/** What the audience sees of a stop. It names no later stop, and marks the answer only when the run has shown it. */
export function Slide({ lesson, position, stop, audience, reset }: SlideProps): JSX.Element {
  const t = useWords();
  const language = usePage((page) => page.language);
  const { isTurned } = position;
  const { headline, blocks, choices, afterwards, keyPoints } = textOf(stop, language);
  const progress = usePlayer((state) => progressIn(stretchOf(stop, isTurned), state));
  const hasOptions = stop.kind === 'predict' && (isTurned ? progress !== 'own' : progress === 'arrived');
  const isRevealed = isTurned && progress === 'arrived';
  const answer = stop.kind === 'predict' && isRevealed ? stop.answer : null;
  const remarks = (isRevealed ? [...blocks, ...afterwards] : blocks).filter(({ type }) => type === 'remark');
  return (
    <main
      className="story slide"
      data-kind="projector"
      data-stop-kind={audience?.instead ? undefined : stop.kind}
      data-testid="slide"
    >
      <header>
        <strong>{titleOf(lesson, language)}</strong>
        <span
          className="slide-dots"
          role="img"
          aria-label={t('course.talk.stop', { number: position.stop + 1, all: lesson.stops.length })}
        >
          {lesson.stops.map((_, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a stop is known by its number
            <i key={i} data-past={i <= position.stop || undefined} />
          ))}
        </span>
        {positionAfter(lesson, position, 1) === null && <span>{t('course.talk.end')}</span>}
        <span className="slide-audience">{audience?.head}</span>
      </header>
      {audience?.instead || (
        <>
          {stop.kind === 'remember' ? (
            <div className="slide-points">
              <h2 data-testid="stop-headline">{headline}</h2>
              {keyPoints ? (
                <KeyPointList keyPoints={{ ...keyPoints, followUp: null, notes: null }} />
              ) : (
                <Prose blocks={blocks.filter(({ type }) => type === 'list')} />
              )}
            </div>
          ) : (
            <StopPicture kind="projector" {...{ stop, isTurned, reset }} />
          )}
          {hasOptions && (
            <div className="slide-vote">
              <ol data-testid="slide-options">
                {choices.map((phrases, i) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: the options keep their order
                  <li key={i} data-right={answer === null ? undefined : i === answer}>
                    <b>{letterOf(i)}</b> <Phrases phrases={phrases} />
                    {audience?.below?.(i)}
                  </li>
                ))}
              </ol>
              {audience?.side}
            </div>
          )}
          {(progress === 'arrived' || isTurned || stop.kind === 'remember') && (
            <div className="slide-remark" data-testid="slide-remark">
              <Prose blocks={remarks} />
            </div>
          )}
        </>
      )}
    </main>
  );
}
