import { type JSX, useEffect, useState } from 'react';
import { positionOf } from '../../engine/kernel/world';
import { currentTrace } from '../../engine/runs/selectors';
import type { Flight } from '../../engine/story/telling';
import { stagePosition } from '../../state/player/position';
import { shownCause } from '../../state/player/story/shown-cause';
import { useCluster, usePlayer, usePlayerStore } from '../../state/player/use-player';
import { VerbBar } from '../actions/menu/verb-bar';
import { late } from '../late/late';
import { useStoryMeasures, useToldRun } from '../layout/use-story';
import { Cards } from '../stage/cards';
import { usePlacedCause } from '../stage/place-cause';
import { placesIn } from '../stage/places-in';
import { RulesOffLayer, useBannerInSky, usePlayedRules } from '../stage/rules-off';
import { sizesOf } from '../stage/sizes';
import { useRow } from '../stage/use-row';
import { Sky } from './sky';
import '../stage/stage.css';
import '../stage/cards.css';

/** The verbs of a card can cut it off too, so a failed download shows no error. */
const Hands = late(
  async () => (await import('../actions/hands/hands')).Hands,
  () => null,
);

export interface StageProps {
  /** Whether logs always show their indexes. A question can name one at any time. */
  readonly isNumbered?: boolean;
  /** The process whose disk has an outline. */
  readonly markedDisk?: number | undefined;
  /** Messages that are still in flight where the run ends. A telling has only those that have arrived. */
  readonly inFlight?: readonly Flight[] | undefined;
  /** The names of settings that this run lacks. The banner shows them, unless a rule is off. */
  readonly settingsOff?: string;
  /** Whether there is room above the cards for messages, callouts and the banner. */
  readonly hasSky?: boolean;
}

/** The processes as cards, and above them the messages that they send. */
export function StoryStage({
  isNumbered = false,
  markedDisk,
  inFlight,
  settingsOff = '',
  hasSky = true,
}: StageProps): JSX.Element {
  const measures = useStoryMeasures();
  const run = useToldRun();
  const world = useCluster();
  const story = usePlayer(({ entry }) => entry.story);
  const selection = usePlayer((state) => state.selection);
  const chosen = selection?.type === 'process' ? selection.id : null;
  const acted = usePlayer((state) => state.actedOn);
  const hasActed = selection !== null && selection === acted;
  const player = usePlayerStore();
  // The next stage of this run, such as that of a talk, has no offer to undo. It would show the verbs, and stop the run.
  useEffect(
    () => () => {
      const { selection: now, actedOn, isWorkbench, select, setActedOn } = player.getState();
      if (actedOn === null) return;
      if (now === actedOn && !isWorkbench) select(null);
      setActedOn(null);
    },
    [player],
  );
  const sizes = sizesOf(measures);
  const places = placesIn(world, story, measures);
  const { row, seats } = useRow(world, places, run.telling.lanes, measures);
  const rulesOff = useBannerInSky({ ...usePlayedRules(), settingsOff }, measures, row.top);
  const trace = currentTrace(stagePosition(player.getState()));
  const stage = { world, row, places, sizes, story, trace, measures: rulesOff.below };
  const cause = usePlacedCause(
    usePlayer((state) => (hasSky ? shownCause(state) : undefined)),
    stage,
  );
  // A picture that is rendered to text needs no hands.
  const [isLive, setLive] = useState(false);
  useEffect(() => setLive(true), []);
  const isObserved = usePlayer(({ entry }) => entry.continued !== undefined);
  const hasGaps = !isObserved && row.form !== 'column' && row.boxes.length > 1;
  const position = chosen === null ? -1 : positionOf(world, chosen);
  const [box, process] = [row.boxes[position], world.processes[position]];
  return (
    <>
      {hasSky && <RulesOffLayer {...rulesOff} />}
      {hasSky && (
        <Sky
          {...{ world, run, row, seats, places, sizes, cause }}
          chosen={position}
          inFlight={inFlight}
          measures={rulesOff.below}
        />
      )}
      <Cards
        {...{ world, run, row, places, sizes, measures, hasActed, cause }}
        chosen={box ?? null}
        isNumbered={isNumbered}
        markedDisk={markedDisk}
      />
      {isLive && hasGaps && <Hands {...{ row, measures }} />}
      {box !== undefined && process !== undefined && (
        <VerbBar
          key={process.id}
          {...{ process, world, box, row, measures, hasActed }}
          setActed={(isSo) => player.getState().setActedOn(isSo ? selection : null)}
        />
      )}
    </>
  );
}
