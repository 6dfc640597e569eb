import { expect, it } from 'vitest';
import { processId } from '../../../../engine/kernel/ids';
import { nameIn } from '../../../../engine/kernel/world';
import { worldAtPlayhead } from '../../../../engine/runs/selectors';
import { playerOf } from '../../../../state/player/player-fixture';
import { currentScene } from '../../../../state/player/story/told-run';
import { inspectedProcess } from './inspected';

it('shows a server that runs, if nobody leads, and keeps what the user has chosen', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\ncrash S3 S1\nrun 3s\n');
  const inspected = (): string => {
    const { selection, entry } = player.getState();
    const world = worldAtPlayhead(player.getState());
    const process = inspectedProcess(world, selection, entry, currentScene(player.getState())?.claim);
    return process === null ? '' : nameIn(world, process.id);
  };
  player.getState().toEnd();
  expect(inspected()).toBe('S2');
  player.getState().select({ type: 'process', id: processId(1) });
  expect(inspected()).toBe('S1');
});

it('prefers a server that the page talks about', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\n');
  const { entry } = player.getState();
  player.getState().toEnd();
  const claim = currentScene(player.getState())?.claim;
  player.getState().act({ type: 'crash', process: processId(3) });
  const about = [3, 2].map((id) => ({ type: 'process', id: processId(id) }) as const);
  expect(inspectedProcess(worldAtPlayhead(player.getState()), null, entry, claim && { ...claim, about })?.id).toBe(2);
});
