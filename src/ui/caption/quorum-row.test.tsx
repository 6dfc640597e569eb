import { expect, it } from 'vitest';
import { worldAtPlayhead } from '../../engine/runs/selectors';
import type { PageStore } from '../../state/page/contract';
import { createPage } from '../../state/page/create-page';
import { playerOf } from '../../state/player/player-fixture';
import { measure } from '../layout/measures';
import { markupIn } from '../page-fixture';
import { MeasuresContext } from '../use-story';
import { QuorumRow } from './quorum-row';

let page: PageStore;

it('says that a box is an answer and no server, until the quorum is full', () => {
  const rowAfter = (isPresenting: boolean, ...commands: readonly string[]): string => {
    const player = playerOf(['---', 'servers: 5', '---', 'run settled', 'S5 create /a', ...commands].join('\n'));
    player.getState().toEnd();
    page = createPage(player);
    const [tally = null] = player.getState().entry.story.tallies(worldAtPlayhead(player.getState()));
    return markupIn(
      page,
      <MeasuresContext value={measure({ width: 1280, height: 720 }, isPresenting)}>
        <QuorumRow tally={tally} next={null} reason="" />
      </MeasuresContext>,
    );
  };
  expect(rowAfter(false, 'run until S1 sends ACK')).toMatch(
    /<span>A majority.*<span data-key="true">Each box is one answer/,
  );
  // On a projector there may be room for only one of them.
  expect(rowAfter(true, 'run until S1 sends ACK')).toMatch(
    /<span data-key="true">Each box is one answer.*<span>A majority/,
  );
  expect(rowAfter(false, 'run until committed')).not.toContain('>Each box');
});

it('says that a majority is one of the voters if there are observers', () => {
  const player = playerOf('---\nservers: 3\nobservers: 2\n---\nrun settled\nS3 create /a');
  player.getState().toEnd();
  const [tally = null] = player.getState().entry.story.tallies(worldAtPlayhead(player.getState()));
  const row = (
    <MeasuresContext value={measure({ width: 1280, height: 720 }, false)}>
      <QuorumRow tally={tally} next={null} reason="" />
    </MeasuresContext>
  );
  expect(markupIn(createPage(player), row)).toContain('A majority of three voters is two');
});
