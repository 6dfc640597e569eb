import { describe, expect, it } from 'vitest';
import { instant, processId } from '../../../engine/kernel/ids';
import { replay } from '../../../engine/kernel/run';
import { last } from '../../../engine/kernel/vector';
import { isRunning, processOf } from '../../../engine/kernel/world';
import { currentTrace, inFlight } from '../../../engine/runs/selectors';
import { endOf } from '../../../engine/runs/timeline';
import { isMoving } from '../playback/is-moving';
import { keepAlive } from '../playback/keep-alive';
import { timeLeft } from '../playback/time-left';
import { entry, playerOf, stillClock } from '../player-fixture';
import { stagePosition, stageWorld } from '../position';
import { toldRun } from '../story/told-run';
import { heartbeatLoop } from './heartbeat-loop';

const frameMs = 50;

function cluster(commands = '') {
  const clock = stillClock();
  const player = playerOf(`---\nservers: 3\ntiming: {latency: 3ms}\n---\nrun settled\n${commands}`, clock);
  const get = player.getState;
  get().setManner({ isWorkbench: false });
  let wallMs = 0;
  /** The state in each frame. */
  const watch = (seconds: number) =>
    Array.from({ length: (seconds * 1000) / frameMs }, () => {
      wallMs += frameMs;
      clock.frame(wallMs);
      return get();
    });
  return { player, get, clock, watch };
}

async function living() {
  const made = cluster();
  const rest = keepAlive(made.player);
  made.get().play();
  made.watch(60);
  await Promise.resolve();
  return { ...made, rest };
}

describe('after its story, a healthy cluster', () => {
  it('loops heartbeats on a copy, and leaves the run as it is', async () => {
    const { get, watch } = await living();
    const { branches, step, playhead } = get();
    const moments = watch(90).map(stagePosition);
    expect(moments.filter((now, i) => now.playhead < moments[i - 1]?.playhead).length).toBeGreaterThan(1);
    expect(new Set(moments.map(currentTrace)).size).toBe(1);
    expect(moments.filter((now) => inFlight(now).length > 0).length / moments.length).toBeGreaterThan(0.5);
    expect(get().branches).toBe(branches);
    expect(get()).toMatchObject({ step, playhead, isPlaying: false });
  });

  it('takes an act at the moment shown, and undo takes the heartbeats back too', async () => {
    const { get, watch } = await living();
    watch(3);
    const [before, { step, playhead }] = [currentTrace(get()), stagePosition(get())];
    get().command('crash leader');
    const after = currentTrace(get());
    expect(playhead).toBeGreaterThan(endOf(before));
    expect(last(after.interventions)?.step).toBeGreaterThan(step);
    expect(get()).toMatchObject({ step: step + 1, playhead: Math.floor(playhead), life: null, branch: 0 });
    expect(last(replay(after).steps)).toEqual(last(after.steps));
    get().undo();
    expect(currentTrace(get())).toBe(before);
  });

  it('does not grow when a command only asks', async () => {
    const { get, watch } = await living();
    const { branches } = watch(3)[0];
    expect(get().command('expect leader S3')).toBe(true);
    expect(get().branches).toBe(branches);
  });

  it('pauses without asking for frames, goes on, and can be replayed', async () => {
    const { get, watch, clock } = await living();
    watch(1);
    get().togglePlay();
    const { playhead } = stagePosition(get());
    expect([isMoving(get()), clock.isWaiting()]).toEqual([false, false]);
    get().togglePlay();
    watch(1);
    expect(stagePosition(get()).playhead).toBeGreaterThan(playhead);
    get().play();
    expect(stagePosition(get()).playhead).toBeLessThan(endOf(currentTrace(get())));
  });

  it('rests when its stage leaves the page', async () => {
    const { watch, clock, rest } = await living();
    rest();
    watch(1);
    expect(clock.isWaiting()).toBe(false);
  });

  it.each(['isolate S1', 'crash S1\ncrash S2\ncrash S3'])('rests after %j', (commands) => {
    expect(heartbeatLoop(currentTrace(cluster(commands).get()), entry)).toBeNull();
  });
});

describe('a long wait', () => {
  it.each([1, 3])('shows its first and last heartbeats for half a second, with a haste of %d', (haste) => {
    const { player, get, watch } = cluster('run 30s');
    get().seek(instant(500_000));
    player.setState({ haste });
    get().play();
    const ids = watch(20).flatMap((state) => inFlight(stagePosition(state)).map(({ id }) => id));
    const frames = [...new Set(ids)].map((id) => ids.filter((each) => each === id).length);
    // Two rounds, two followers, there and back.
    expect(frames).toHaveLength(8);
    expect(Math.min(...frames) * frameMs).toBeGreaterThanOrEqual(500);
  });

  it('moves every timer one way while the other rounds rush by', () => {
    const { get, watch } = cluster('run 30s');
    const [{ from, to }] = toldRun(get()).reading.rushes;
    get().seek(from);
    get().play();
    const states = watch(10).filter(({ playhead }) => playhead < to);
    const follower = processOf(stageWorld(states[0]), processId(1));
    const [timer] = Object.keys(isRunning(follower) ? follower.timers : {});
    const left = states.map((state) => timeLeft(state, processId(1), timer));
    expect(states.length * frameMs).toBeGreaterThan(2000);
    expect(left).toEqual(left.toSorted((a, b) => b - a));
    expect(left.at(-1)).toBeGreaterThan(0.8 * left[0]);
  });
});
