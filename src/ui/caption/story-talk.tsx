import { type ComponentType, type JSX, useMemo } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { isByHand } from '../../engine/kernel/by-hand';
import type { Question } from '../../engine/kernel/describe';
import type { Tally } from '../../engine/kernel/story';
import { hasCutLink } from '../../engine/kernel/world';
import { worldAtPlayhead } from '../../engine/runs/selectors';
import type { Scene } from '../../engine/story/telling';
import { usePair } from '../../state/page/use-page';
import { isUsersTurn } from '../../state/player/by-hand';
import type { PlayerState } from '../../state/player/contract';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { useInvitation } from '../actions/by-hand/use-invitation';
import { useLayout } from '../layout/use-layout';
import { useIsOver, useScene, useStoryMeasures, useToldRun } from '../use-story';
import { useAsked } from './asking';
import { Caption } from './caption';
import { ContestTable } from './contest-table';
import { termsAt } from './first-uses';
import { MarksKey } from './marks-key';
import { Onward } from './onward';
import { shownTally } from './places-of';
import { useRunHeading } from './protocol-name';
import { QuorumRow } from './quorum-row';
import { RingNote } from './ring-note';
import { RunEnd, useSummary } from './run-end';
import { sayingOf } from './saying';
import { Says } from './says';
import { SpokenClaim } from './spoken-claim';
import './story-talk.css';

/** Answers the question of the user. The app loads it with the explanations of the protocol, and shows its child until then. */
export type AnswerType = ComponentType<{ readonly asked: Question; readonly children: JSX.Element }>;

export interface StoryTalkProps {
  readonly answer: AnswerType;
  /** The tallies to choose from. The default is all of them. */
  readonly talliesIn?: ((state: PlayerState) => readonly Tally[]) | undefined;
}

/** The three places for text: the claim, its reason, and one line below the cards. */
export function StoryTalk({ answer: Answer, talliesIn }: StoryTalkProps): JSX.Element | null {
  const asked = useAsked();
  const scene = useScene();
  const isPlaying = usePlayer((state) => state.isPlaying);
  const isChoosing = usePlayer(isUsersTurn);
  const isOver = useIsOver() && !isPlaying && !isChoosing;
  const { kind, boxes } = useLayout();
  if (scene === null) return null;
  const told = <Told {...{ scene, isOver, talliesIn }} />;
  return (
    <div
      className={`story-talk${asked === null && scene.claim.tone === 'broken' ? ' is-broken' : ''}`}
      data-brief={(kind === 'phone' && boxes.quorum.height === 0) || undefined}
    >
      {asked === null ? told : <Answer asked={asked}>{told}</Answer>}
    </div>
  );
}

interface ToldProps extends Pick<StoryTalkProps, 'talliesIn'> {
  readonly scene: Scene;
  readonly isOver: boolean;
}

function Told({ scene, isOver, talliesIn }: ToldProps): JSX.Element {
  const t = useWords();
  const measures = useStoryMeasures();
  const hasQuorumLine = useLayout().boxes.quorum.height > 0;
  const run = useToldRun();
  const term = useMemo(() => termsAt(run, scene, t), [run, scene, t]);
  const { tone, contest } = scene.claim;
  const world = usePlayer(worldAtPlayhead);
  const { getState } = usePlayerStore();
  const { tally, more } = useMemo(
    () => shownTally(talliesIn?.(getState()) ?? getState().entry.story.tallies(world)),
    [getState, talliesIn, world],
  );
  const summary = useSummary();
  const heading = useRunHeading();
  // The header names a single run, but a projector has none. The halves of a pair have their titles already.
  const isPair = usePair((pair) => pair !== null);
  const { claim, reason } = useInvitation(scene);
  const onward = <Onward isOver={isOver} />;
  const isSummed = isOver && summary !== '';
  return (
    <>
      {isPair ? <Caption /> : measures.kind === 'projector' && <Caption heading={heading} />}
      <Says saying={sayingOf(claim, reason, measures)} isBroken={tone === 'broken'} />
      {/* The messages that wait at a cut or in queues need the room of the table. */}
      {contest === null || hasCutLink(world) || isByHand(world) || !hasQuorumLine ? null : (
        <ContestTable contest={contest} />
      )}
      {hasQuorumLine && (
        <QuorumRow
          tally={tally}
          more={more}
          next={isSummed ? <RunEnd summary={summary}>{onward}</RunEnd> : onward}
          term={term}
          marks={
            <>
              <RingNote />
              <MarksKey hasTally={tally !== null} />
            </>
          }
          isOver={isOver && !isSummed}
          reason={reason}
        />
      )}
      <SpokenClaim text={claim} />
    </>
  );
}
