import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { whiteboard } from '../../../../test/by-hand/whiteboard';
import { currentTrace } from '../../../engine/runs/selectors';
import { currentScene, toldRun } from '../../../state/player/story/told-run';
import { measure } from '../../../ui/layout/measures';
import { PrintedStage } from '../../../ui/page/printed-stage';
import { raftEntry } from '../entries';

function byHand(commands: string) {
  const { state, choose } = whiteboard('protocol: raft\nservers: 5');
  choose(...commands.trim().split('\n'));
  return state();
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
  expect([15, 2].map((term) => markup.includes(`${start}${term}`))).toEqual([true, false]);
});

it('the delivery of a refusal says that it is one', () => {
  const state = byHand(`${timeOut('S1')}${timeOut('S2')}deliver S1 -> S2\ndeliver Vote S2 -> S1\n`);
  expect(currentScene(state)?.claim.says.values).toMatchObject({ what: 'Vote: no' });
});
