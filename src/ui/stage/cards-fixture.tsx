import type { ProtocolEntry } from '../../engine/contract/entry';
import { createPage } from '../../state/page/create-page';
import { playerOf, stillClock } from '../../state/player/player-fixture';
import { type Measures, measure } from '../layout/measures';
import { MeasuresContext } from '../layout/use-story';
import { markupIn } from '../page/page-fixture';
import { StoryStage } from '../page/story-stage';
import { IsAsking } from './ring';

interface Options {
  readonly entry?: ProtocolEntry;
  readonly measures?: Measures;
  readonly isAsking?: boolean;
}

const laptop = measure({ width: 1440, height: 900 }, false);

/** The markup of each card at the end of a scenario. */
export function cardsAfter(
  text: string,
  { entry, measures = laptop, isAsking = false }: Options = {},
): readonly string[] {
  const player = playerOf(text, stillClock(), entry);
  player.getState().toEnd();
  const stage = (
    <MeasuresContext value={measures}>
      <IsAsking value={isAsking}>
        <StoryStage />
      </IsAsking>
    </MeasuresContext>
  );
  return markupIn(createPage(player), stage).split('<g class="card"').slice(1);
}

/** How full the ring of a card is drawn. Null if it has none. */
export function drawnShare(card: string): number | null {
  const arc = /class="ring-left" d="([^"]*)"/.exec(card)?.[1];
  if (arc === undefined) return null;
  const [x = 0, y = -1] = arc.split(' ').slice(-2).map(Number);
  return (Math.atan2(x, -y) / (2 * Math.PI) + 1) % 1;
}
