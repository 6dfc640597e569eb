import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { plainText } from '../../../../engine/lessons/lesson';
import { letterOf, projected, textOf } from '../../../../engine/lessons/lesson-text';
import type { PerformedStop } from '../../../../engine/lessons/perform-lesson';
import { type Position, stretchOf } from '../../../../engine/lessons/position';
import { isVoteLine } from '../../../../engine/lessons/vote-line';
import { usePage } from '../../../../state/page/use-page';
import { usePlayer } from '../../../../state/player/use-player';
import { LiveText } from '../../../../ui/controls/live-text';
import { spokenText } from '../picture/spoken-text';
import { progressIn } from '../picture/stretch-player';

interface SpokenSlideProps {
  readonly stop: PerformedStop;
  readonly position: Position;
  readonly slideCount: number;
}

/** Announces a slide, and at its end its options or its answer, and its remarks. A run speaks its own headline and sentences. */
export function SpokenSlide({ stop, position, slideCount }: SpokenSlideProps): JSX.Element {
  const t = useWords();
  const { isTurned } = position;
  const text = textOf(
    stop,
    usePage((page) => page.language),
  );
  const isAtEnd = usePlayer((state) => stop.hasNoRun || progressIn(stretchOf(stop, isTurned), state) === 'arrived');
  const showsRun = !stop.hasNoRun && stop.kind !== 'remember' && stop.history === undefined && stop.page === undefined;
  const number = t('course.talk.slide', { number: position.stop + 1, all: slideCount });
  const options = stop.kind === 'predict' ? text.choices.map((each, i) => `${letterOf(i)}: ${plainText(each)}`) : [];
  const answer = options
    .filter((_, i) => stop.kind === 'predict' && i === stop.answer)
    .map((option) => t('course.talk.answer', { option }));
  const remarks = projected(stop, isTurned ? text.afterwards : text.blocks).filter(
    (block) => block.type === 'remark' && !(showsRun && isVoteLine(stop, text, block)),
  );
  return (
    <>
      <LiveText text={showsRun ? number : `${number} ${text.headline}`} />
      <LiveText text={isAtEnd ? [...(isTurned ? answer : options), spokenText(remarks)].join(' ').trim() : ''} />
    </>
  );
}
