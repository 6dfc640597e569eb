import { describe, expect, it } from 'vitest';
import { instant } from '../../../engine/kernel/ids';
import { last, toArray } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import { lastStep } from '../../../engine/runs/timeline';
import { savedRunOf } from '../../../engine/sharing/save-run';
import { clusterStatus, endNote, isIdle } from '../playback/cluster-status';
import { isMoving } from '../playback/is-moving';
import { entry } from '../player-fixture';
import { atViewPosition, stagePosition, stageWorld } from '../position';
import { currentScene, toldRun } from '../story/told-run';
import { liveCluster } from './live-fixture';

const three = '---\nservers: 3\n---\nrun settled\n';

describe('under Play', () => {
  it.each(['', 'crash S2 S3', 'isolate S1'])('a cluster loops after %j, and saves the same run', async (fault) => {
    const { get, watch } = liveCluster(three + fault);
    const saved = savedRunOf(get(), { scenarios: [] });
    get().play();
    await watch(120);
    const copy = currentTrace(stagePosition(get()));
    await watch(120);
    expect(currentTrace(stagePosition(get()))).toBe(copy);
    expect([isMoving(get()), isIdle(get())]).toEqual([true, true]);
    expect(savedRunOf(get(), { scenarios: [] })).toEqual(saved);
  });

  it('playing never rewinds, but Home does', async () => {
    const { get, watch } = liveCluster(`${three}crash S1 S2 S3`);
    get().togglePlay();
    await watch(20);
    const { step } = atViewPosition(get());
    get().togglePlay();
    expect(atViewPosition(get())).toMatchObject({ step, isPlaying: false, notice: { id: 'story.nothingToPlay' } });
    expect(endNote(get())).toBe('story.cluster.idle');
    get().toStart();
    expect(get().step).toBe(-1);
  });

  it('the clock rests while the tab is hidden', async () => {
    const { get, watch, clock } = liveCluster(three);
    get().play();
    await watch(1);
    const { playhead } = stagePosition(get());
    clock.hide(true);
    await watch(60);
    clock.hide(false);
    await watch(0.1);
    expect(stagePosition(get()).playhead).toBeCloseTo(playhead);
    await watch(1);
    expect(stagePosition(get()).playhead).toBeGreaterThan(playhead);
  });

  it('a step forward keeps the heartbeats that were shown', async () => {
    const { get, watch } = liveCluster(three);
    get().play();
    await watch(4);
    const { step } = stagePosition(get());
    expect(step).toBeGreaterThan(get().step);
    get().stepForward();
    expect(get()).toMatchObject({ step: step + 1, life: null });
  });

  it('acts in the middle of a scenario, and of each other, are all that happens', async () => {
    const { get, watch } = liveCluster(`${three}S1 create /a\nrun settled\ncrash S1`);
    get().seek(instant(100_000));
    for (const line of ['crash S3', 'isolate S2', 'heal']) {
      const { playhead } = stagePosition(get());
      get().command(line);
      expect(get().playhead).toBeGreaterThanOrEqual(Math.floor(playhead));
      await watch(2);
    }
    await watch(200, isIdle);
    const { interventions } = currentTrace(get());
    expect(toArray(interventions).map(({ act }) => act.type)).toEqual(['crash', 'partition', 'heal']);
    expect([isMoving(get()), entry.dialect.roles.leader(stageWorld(get()))]).toEqual([true, 2]);
  });

  it('the copy takes over where a story is cut short, and tells the rest', async () => {
    const { get, watch } = liveCluster('---\nservers: 3\nconfig: {tickTime: 30000}\n---\nrun settled\n');
    get().command('isolate leader');
    const run = currentTrace(get());
    expect(entry.dialect.isSettled(run)).toBe(false);
    await watch(300, isIdle);
    expect(currentTrace(get())).toBe(run);
    expect(entry.dialect.roles.leader(stageWorld(get()))).toBe(2);
    expect(currentScene(atViewPosition(get()))).toBe(last(toldRun(atViewPosition(get())).telling.scenes));
    expect(currentScene(atViewPosition(get())).step).toBeGreaterThan(lastStep(run));
  });

  it('with less motion, heartbeats wait for the Play button', async () => {
    const { get, watch } = liveCluster(three, entry, { isCalm: true });
    get().command('crash S1');
    await watch(30);
    expect([isMoving(get()), isIdle(get())]).toEqual([false, true]);
    get().togglePlay();
    expect(get().life?.isPaused).toBe(false);
  });
});

it('elsewhere, a run ends and plays again', () => {
  const { get, leave } = liveCluster(three);
  const { step } = get();
  leave();
  expect([clusterStatus(get()), endNote(get())]).toEqual([null, 'story.over']);
  get().play();
  expect(get().step).toBeLessThan(step);
});
