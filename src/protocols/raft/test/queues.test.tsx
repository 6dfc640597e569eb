import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { currentTrace } from '../../../engine/runs/selectors';
import { playerOf, stillClock } from '../../../state/player/player-fixture';
import { currentScene, toldRun } from '../../../state/player/told-run';
import { measure } from '../../../ui/layout/measures';
import { PrintedStage } from '../../../ui/stage/printed-stage';
import { raftEntry } from '../entries';

function byHand(commands: string) {
  const player = playerOf(
    `---\nprotocol: raft\nservers: 5\n---\nrun 1ms\nby hand\n${commands}`,
    stillClock(),
    raftEntry,
  );
  player.getState().toEnd();
  return player.getState();
}
const timeOut = (name: string): string => `timer ${name} electionTimeout in 0ms\n`;

it.each([
  [1440, 'S1: RequestVote, term '],
  [390, 'S1: t'],
])('at a width of %i, a full queue shows its newest messages with their terms', (width, start) => {
  const state = byHand(timeOut('S1').repeat(15));
  const stage = (
    <PrintedStage
      entry={raftEntry}
      trace={currentTrace(state)}
      run={toldRun(state)}
      now={state.playhead}
      measures={measure({ width, height: 900 }, false)}
    />
  );
  const markup = renderToStaticMarkup(stage);
  expect([15, 14, 2].map((term) => markup.includes(`${start}${term}`))).toEqual([true, true, false]);
});

it('the delivery of a refusal says that it is one', () => {
  const state = byHand(`${timeOut('S1')}${timeOut('S2')}deliver S1 -> S2\ndeliver Vote S2 -> S1\n`);
  expect(currentScene(state)?.claim.says.values).toMatchObject({ what: 'Vote: no' });
});
