import { describe, expect, it } from 'vitest';
import { at, last } from '../../../engine/kernel/vector';
import { readingSeconds } from '../../../engine/narration/reading-time';
import { currentTrace } from '../../../engine/runs/selectors';
import { lastStep } from '../../../engine/runs/timeline';
import { createPlayer } from '../create-player';
import { entry, playerOf, stillClock } from '../player-fixture';
import { sourceOf } from '../source-fixture';
import { startOfStory } from '../story/beginning';
import { toldRun } from '../story/told-run';
import { hasEnded } from './transport';

const text = '---\nservers: 3\nseed: 3\n---\nrun settled\nS1 create /a "1"\nrun settled\n';
function begin() {
  const clock = stillClock();
  const registry = { entries: [entry], scenarios: [sourceOf('story', text)] };
  const player = createPlayer(registry, clock, { isWorkbench: false });
  return { player, clock };
}

describe('the story on the page', () => {
  it('opens at the first act, unless a note explains how the processes start', () => {
    const openingOf = (lines: string) => toldRun(playerOf(`---\nservers: 3\n---\n${lines}`).getState()).opening;
    expect(openingOf('run settled\ncrash S1\n')?.step).toBeGreaterThan(0);
    expect(openingOf('note "They start."\nrun settled\ncrash S1\n')).toBeNull();
  });

  it('opens shortly before the first fault, or before the act that the scenario names', () => {
    const openingOf = (opens: string) => {
      const lines = 'run settled\nS1 create /a\nrun settled\nS1 create /b\nrun settled\ncrash S3\nrun settled';
      const state = playerOf(`---\nservers: 3\n${opens}---\n${lines}`).getState();
      return toldRun(state).opening?.claim.says.values;
    };
    expect(openingOf('')).toMatchObject({ zxid: '1.2' });
    expect(openingOf('opens: 2\n')).toMatchObject({ zxid: '1.1' });
  });

  it('goes on after an act, until a new leader serves, and adds no request', () => {
    const { player } = begin();
    player.getState().toEnd();
    player.getState().command('crash leader');
    const state = player.getState();
    expect(state.isPlaying).toBe(true);
    expect(state.step).toBeLessThan(lastStep(currentTrace(state)));
    const { world } = currentTrace(state).head;
    expect(entry.dialect.isSettled(currentTrace(state))).toBe(true);
    expect(entry.dialect.roles.leader?.(world)).not.toBeNull();
    expect(last(currentTrace(state).interventions)?.act.type).toBe('crash');
  });

  it('is over when only heartbeats remain. Play then begins again where the story opens', () => {
    const { player, clock } = begin();
    player.getState().toEnd();
    player.getState().stepBack();
    player.getState().play();
    for (let wall = 0; wall < 60_000 && player.getState().isPlaying; wall += 100) clock.frame(wall);
    expect(player.getState().isPlaying).toBe(false);
    expect(player.getState().step).toBe(lastStep(currentTrace(player.getState())));
    player.getState().play();
    expect(player.getState().playhead).toBe(startOfStory(player.getState()));
    expect(player.getState().step).toBeGreaterThan(0);
  });

  it('moves by sentences, and back to where the sentence began', () => {
    const { player } = begin();
    const scenes = toldRun(player.getState()).telling.scenes;
    player.getState().toStart();
    player.getState().nextScene();
    player.getState().nextScene();
    expect(player.getState().playhead).toBe(at(scenes, 2)?.at);
    player.getState().seek((player.getState().playhead + 1) as never);
    player.getState().previousScene();
    expect(player.getState().playhead).toBe(at(scenes, 2)?.at);
    player.getState().previousScene();
    expect(player.getState().playhead).toBe(at(scenes, 1)?.at);
  });

  it('removes an old error when the user goes to another chapter', () => {
    const { player } = begin();
    player.getState().toEnd();
    player.getState().command('crash S9');
    expect(player.getState().problem).not.toBeNull();
    player.getState().previousChapter();
    expect(player.getState().problem).toBeNull();
  });

  it('ends at its last step. After the last sentence, “next” goes there', () => {
    const player = playerOf('---\nservers: 3\n---\nrun settled\n');
    const isOver = () => hasEnded(player.getState());
    player.getState().setManner({ isWorkbench: false });
    player.getState().stopAt(last(toldRun(player.getState()).telling.scenes)?.at ?? null);
    expect(isOver()).toBe(false);
    player.getState().nextScene();
    expect(player.getState().step).toBe(lastStep(currentTrace(player.getState())));
    expect(isOver()).toBe(true);
    // In the Workbench, heartbeats follow.
    player.getState().setManner({ isWorkbench: true });
    expect(isOver()).toBe(false);
  });

  it('plays on from the last sentence if the run is not at rest there', () => {
    const player = playerOf('---\nservers: 3\n---\nrun 10ms\n');
    player.getState().setManner({ isWorkbench: false });
    player.getState().toEnd();
    player.getState().nextScene();
    expect(player.getState().isPlaying).toBe(true);
  });

  it('leaves time to read', () => {
    expect(readingSeconds('S5 dies. Who leads now?')).toBeCloseTo(1 + 5 * 0.17);
    expect(readingSeconds('S5 宕机了。')).toBeCloseTo(1 + 0.17 * (1 + 0.75 * 3));
  });
});
