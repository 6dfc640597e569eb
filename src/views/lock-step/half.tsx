import { type JSX, useMemo } from 'react';
import { useWords } from '../../i18n/use-words';
import { lookAt, otherSide, type Pair, type Side } from '../../player/pair';
import { PlayerContext, usePlayer, usePlayerStore, useRun } from '../../player/use-player';
import { branchName } from '../branches/branch-name';
import { compactMeasures, type Measures } from '../story/measures';
import { StoryPart } from '../story/story-part';
import type { AnswerType } from '../story/talk/story-talk';
import { type SharedTime, StoryTime } from '../story/time/story-time';
import { ShortStory } from './short-story';
import '../story/compact.css';

interface HalfProps {
  readonly side: Side;
  readonly pair: Pair;
  readonly page: Measures;
  readonly answer: AnswerType;
  readonly time: SharedTime;
  /** Whether there is no room for cards: on a phone and in a frame. */
  readonly isShort: boolean;
}

/** One of the two runs. It becomes the current run when the user clicks it or moves the focus into it. */
export function Half({ side, pair, page, answer, time, isShort }: HalfProps): JSX.Element {
  const t = useWords();
  // With new measures, the page would draw both time lines again for each sentence.
  const measures = useMemo(() => halfOf(page), [page]);
  return (
    <PlayerContext value={pair.runs[side]}>
      <section
        className="pair-run"
        aria-label={t('lock-step.run', { number: side + 1 })}
        aria-current={pair.side === side}
        data-testid={`run-${side + 1}`}
        onPointerDownCapture={() => lookAt(side)}
        onFocusCapture={() => lookAt(side)}
      >
        {isShort ? (
          <ShortStory page={page} height={page.kind === 'phone' ? 176 : page.height / 2 - 62} time={time}>
            <RunTitle side={side} pair={pair} />
          </ShortStory>
        ) : (
          <>
            <RunTitle side={side} pair={pair} />
            <StoryPart measures={measures} answer={answer}>
              <StoryTime shared={time} />
            </StoryPart>
          </>
        )}
      </section>
    </PlayerContext>
  );
}

/** Its number, the scenario, and the branch if there are several. A scenario that both runs share would push out the branch. */
function RunTitle({ side, pair }: Pick<HalfProps, 'side' | 'pair'>): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const title = usePlayer((state) => state.title);
  const isShared = useRun(pair.runs[otherSide(side)], (state) => state.title) === title;
  const branch = usePlayer(({ branches, branch }) =>
    branches.length === 1 ? undefined : branches.find(({ id }) => id === branch),
  );
  return (
    <p className="pair-title">
      <strong>{side + 1}</strong> {isShared && branch ? null : title}
      {branch === undefined ? null : <strong> {branchName(branch, player.getState(), t)}</strong>}
    </p>
  );
}

/** Above and below the two runs are their titles and the bar. A laptop also has a head. */
const others = { projector: 34 + 40, laptop: 34 + 52 + 54 };

/** A claim can have two lines here, so everything below it is lower than elsewhere. The texts are placed in lock-step.css. */
function halfOf({ kind, width, height }: Measures): Measures {
  const isProjected = kind === 'projector';
  const half = compactMeasures(width / 2, height - others[isProjected ? 'projector' : 'laptop']);
  const lower = <Part extends { readonly top: number }>(part: Part): Part => ({
    ...part,
    top: part.top + (isProjected ? 44 : 20),
  });
  const time = isProjected ? { top: 474, head: 36, pitch: 27, bar: 19 } : lower(half.time);
  const sky = isProjected ? { ...half.sky, top: 174 } : lower(half.sky);
  return { ...half, sky, card: lower(half.card), time };
}
