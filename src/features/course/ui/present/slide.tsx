import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { unquoted } from '../../../../engine/lessons/blocks';
import { type Block, isPageSlide } from '../../../../engine/lessons/lesson';
import { letterOf, projected, textOf, titleOf } from '../../../../engine/lessons/lesson-text';
import type { PerformedStop } from '../../../../engine/lessons/perform-lesson';
import { hasPicture, positionAfter, stretchOf } from '../../../../engine/lessons/position';
import { isVoteLine, voteLine } from '../../../../engine/lessons/vote-line';
import { factsOfView } from '../../../../engine/story/view-facts';
import { usePage } from '../../../../state/page/use-page';
import { currentScene } from '../../../../state/player/story/told-run';
import { usePlayer, useThrottledPlayer } from '../../../../state/player/use-player';
import { Button } from '../../../../ui/controls';
import { Phrases, Prose } from '../lesson/prose';
import { PagesAhead } from '../pdf/pages-ahead';
import { PdfPage } from '../pdf/pdf-page';
import { StopPicture } from '../picture/stop-picture';
import { progressIn } from '../picture/stretch-player';
import type { LessonTalkProps } from './lesson-talk';
import { Fitted, SlideText } from './slide-text';
import { SpokenSlide } from './spoken-slide';

interface SlideProps extends Omit<LessonTalkProps, 'move'> {
  readonly stop: PerformedStop;
  readonly isPreview?: boolean;
  /** Whether the view takes the room of the stage and of the text beside it. */
  readonly isFull?: boolean | undefined;
  openJump?(): void;
  reset(): void;
}

/** What the audience sees of a stop. It names no later stop, and marks the answer only when the run has shown it. */
export function Slide({
  lesson,
  position,
  stop,
  audience,
  isPreview,
  isFull,
  openJump,
  reset,
}: SlideProps): JSX.Element {
  const t = useWords();
  const language = usePage((page) => page.language);
  // In the editor, it is only a part of the page.
  const Root = isPreview ? 'div' : 'main';
  return (
    <Root
      className="story slide"
      data-kind="projector"
      data-stop-kind={audience?.instead ? undefined : stop.kind}
      data-pdf={(!audience?.instead && isPageSlide(stop)) || undefined}
      data-testid="slide"
    >
      <header>
        <strong>{titleOf(lesson, language)}</strong>
        <Button
          kind="quiet"
          className="slide-number"
          data-testid="slide-number"
          title={t('presenter.jump')}
          inert={isPreview}
          onClick={openJump}
        >
          {position.stop + 1} / {lesson.stops.length}
        </Button>
        {positionAfter(lesson, position, 1) === null && <span>{t('course.talk.end')}</span>}
        <span className="slide-audience">{audience?.head}</span>
      </header>
      {!isPreview && !audience?.instead && (
        <SpokenSlide stop={stop} position={position} slideCount={lesson.stops.length} />
      )}
      <PagesAhead lesson={lesson} at={position.stop} />
      {audience?.instead ||
        (stop.kind === 'slide' && stop.page !== undefined ? (
          <PdfPage pdf={lesson.pdf} page={stop.page} />
        ) : (
          <Body {...{ lesson, position, stop, audience, reset }} isFull={isFull} />
        ))}
    </Root>
  );
}

/** The room of the stage on a slide, in its units. */
const stageHeights = { alone: 430, aboveRemark: 370 };
const besideText = 820;

function Body({ lesson, position: { isTurned }, stop, audience, isFull, reset }: SlideProps): JSX.Element {
  const text = textOf(
    stop,
    usePage((page) => page.language),
  );
  const { blocks, choices, afterwards } = text;
  const progress = usePlayer((state) => (stop.hasNoRun ? 'arrived' : progressIn(stretchOf(stop, isTurned), state)));
  // The sentence that the premise has replaced would show only for the rest of its time.
  const keepsPremise = useThrottledPlayer((state) => isTurned && (currentScene(state)?.at ?? 0) <= stop.stretch.to);
  const hasOptions = stop.kind === 'predict' && (isTurned ? progress !== 'own' : progress === 'arrived');
  const isRevealed = isTurned && progress === 'arrived';
  const answer = stop.kind === 'predict' && isRevealed ? stop.answer : null;
  const shown = projected(stop, isRevealed ? [...blocks, ...afterwards] : blocks);
  if (stop.kind === 'slide') return <SlideText text={text} blocks={shown} />;
  const material = unquoted(shown.filter(({ type }) => type !== 'remark'));
  const vote = hasOptions && (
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
  );
  const line =
    progress === 'arrived' ? voteLine(stop, text, isTurned) : keepsPremise ? voteLine(stop, text, false) : [];
  const isBelow = (block: Block): boolean => block.type === 'remark' && !isVoteLine(stop, text, block);
  const remark = (progress === 'arrived' || isTurned || stop.kind === 'remember') && (
    <div className="slide-remark" data-testid="slide-remark">
      <Prose blocks={shown.filter(isBelow)} />
    </div>
  );
  if (stop.page !== undefined)
    return (
      <>
        <div className="slide-page-vote">
          <SlideText text={text} blocks={[]} />
          <PdfPage pdf={lesson.pdf} page={stop.page} />
          <Fitted>
            <Prose blocks={material} />
            {vote}
          </Fitted>
        </div>
        {remark}
      </>
    );
  const hasRemark = [...blocks, ...afterwards].some(isBelow);
  const stageHeight = factsOfView(stop.picture).isTimeLine
    ? undefined
    : stageHeights[hasRemark ? 'aboveRemark' : 'alone'];
  const isText = stop.kind === 'remember' || !hasPicture(stop);
  if (!isText && !isFull && [...blocks, ...afterwards].some(({ type }) => type === 'quote'))
    return (
      <>
        <div className="slide-halves">
          <StopPicture
            line={line}
            kind="projector"
            room={{ width: besideText, height: stageHeight }}
            {...{ stop, isTurned, reset }}
          />
          <div className="slide-beside">
            <Fitted>
              <Prose blocks={material} />
            </Fitted>
            {vote}
          </div>
        </div>
        {remark}
      </>
    );
  return (
    <>
      {isText ? (
        <SlideText text={text} blocks={material} />
      ) : (
        <StopPicture
          line={line}
          kind="projector"
          isFull={isFull}
          canSplit
          room={{ height: stop.kind === 'predict' ? undefined : stageHeight }}
          {...{ stop, isTurned, reset }}
        />
      )}
      {vote}
      {remark}
    </>
  );
}
