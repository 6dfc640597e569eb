import { describe, expect, it } from 'vitest';
import { toArray } from '../../../engine/kernel/vector';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import { voteIn } from '../../../engine/story/changed-votes';
import { lengthOf } from '../../../engine/story/reading';
import { liveCluster } from '../live/live-fixture';
import { entry } from '../player-fixture';
import { atViewPosition } from '../position';
import { tooBrief, watchHeadlines } from './headlines-fixture';
import { headlineScene, playedRun } from './played-run';
import { currentScene, toldRun } from './told-run';

const five = '---\nservers: 5\n---\nrun settled\n';
const scenesAfter = (state, from) => toArray(toldRun(state).telling.scenes).filter(({ step }) => step >= from);

/** The kinds of an election, from the death on. */
const kinds = (() => {
  const { get } = liveCluster(five);
  get().command('crash leader');
  get().pause();
  return scenesAfter(get(), get().step).map(({ claim }) => claim.kind);
})();

/** Two key sentences cover the whole election. `storySteps` ends the story early, so that the rest happens on the copy. */
function afterKill({ isOutcome = true, storySteps = undefined, isCalm = false } = {}) {
  const table = {
    'act.crash': { covers: kinds.slice(1, kinds.indexOf('elected')) },
    elected: { covers: kinds.slice(1), ...(isOutcome && { isOutcome }) },
  };
  const story = { ...entry.story, keySentences: () => table };
  const cluster = liveCluster(five, { ...entry, story }, { isCalm });
  const { step } = cluster.get();
  const dialect = { ...entry.dialect, isSettled: ({ steps }) => steps.length > step + storySteps };
  if (storySteps !== undefined) cluster.player.setState({ entry: { ...entry, story, dialect } });
  cluster.get().command('crash leader');
  return cluster;
}

const formsOf = (headlines) => headlines.map(({ kind, hasReason }) => (hasReason ? `${kind}, because` : kind));
const isAt = (kind) => (state) => currentScene(state).claim.kind === kind;

describe('the headline at the quick pace', () => {
  it.each([
    [{}, 'elected'],
    [{ isCalm: true }, 'elected'],
    [{ isOutcome: false }, 'result'],
  ])('is a key sentence, and a whole one at the end (%o)', async (options, resting) => {
    const headlines = await watchHeadlines(afterKill(options));
    expect(formsOf(headlines)).toEqual(['act.crash', 'elected', `${resting}, because`]);
    expect(tooBrief(headlines)).toEqual([]);
  });

  it.each([undefined, 0])('is the sentence of the moment in a pause (steps of the story: %s)', async (storySteps) => {
    const { get, watch } = afterKill({ storySteps });
    await watch(60, isAt('promised'));
    expect(headlineScene(atViewPosition(get())).claim).toMatchObject({ kind: 'elected', because: null });
    get().pause();
    expect(headlineScene(atViewPosition(get()))).toBe(currentScene(atViewPosition(get())));
  });

  it('reaches every sentence by steps, even one at the last step of the story', () => {
    const whole = afterKill();
    whole.get().pause();
    const death = whole.get().step;
    const { get } = afterKill({ storySteps: scenesAfter(whole.get(), death).at(-1).step - death + 1 });
    const kindAfter = (move) => {
      move();
      return headlineScene(get()).claim.kind;
    };
    expect(kindAfter(get().toEnd)).toBe('elected');
    expect(get().step).toBe(currentScene(get()).step);
    expect(kinds.map(() => kindAfter(get().previousScene))).toEqual(kinds.toReversed());
    expect(kinds.slice(1).map(() => kindAfter(get().nextScene))).toEqual(kinds.slice(1));
    expect(kindAfter(get().toEnd)).toBe('elected');
  });

  it('follows the same rule on the live copy', async () => {
    const headlines = await watchHeadlines(afterKill({ storySteps: 0 }));
    expect(formsOf(headlines)).toEqual(['act.crash, because', 'elected', 'elected, because']);
    expect(tooBrief(headlines)).toEqual([]);
  });
});

describe('the clock of the player', () => {
  it.each([undefined, 0])(
    'has time for every sentence once the user asks (steps of the story: %s)',
    async (storySteps) => {
      const [quick, slow] = [afterKill({ storySteps }), afterKill({ storySteps })];
      await slow.watch(0.1);
      slow.get().setExplaining(true);
      const headlines = await watchHeadlines(slow);
      // It ends on the same sentence as at the quick pace.
      expect(headlines.map(({ kind }) => kind)).toEqual([...kinds, 'elected']);
      expect(tooBrief(headlines)).toEqual([]);
      const explained = headlines.slice(0, -1).reduce((sum, { seconds }) => sum + seconds, 0);
      expect(await quick.watch(60, isAt('serves'))).toBeLessThan(0.6 * explained);
    },
  );

  it('shows one changed vote after the other on the live copy too', async () => {
    const { watch } = afterKill({ storySteps: 0 });
    const frames = [];
    await watch(60, (state) => {
      const world = worldAtPlayhead(state);
      frames.push(world.processes.map((process) => voteIn(entry.story.place(process, world))));
      return isAt('elected')(state);
    });
    const changed = frames.flatMap((votes, frame) =>
      votes.flatMap((vote, i) => (vote && frames[frame - 1]?.[i] && vote !== frames[frame - 1][i] ? frame : [])),
    );
    expect(changed.length).toBeGreaterThanOrEqual(3);
    expect(Math.min(...changed.slice(1).map((frame, i) => frame - changed[i]))).toBeGreaterThanOrEqual(5);
  });

  it('is not that of exports', () => {
    const { get } = afterKill();
    get().toEnd();
    const exported = toldRun(get()).reading;
    expect(lengthOf(playedRun(get()).reading)).toBeLessThan(lengthOf(exported));
    get().setExplaining(true);
    expect(playedRun(get()).reading).toBe(exported);
  });

  it('is computed once for each stretch of the live copy', async () => {
    const { watch } = afterKill({ storySteps: 0 });
    const [stretches, clocks] = [new Set(), new Set()];
    await watch(60, (state) => {
      stretches.add(state.life?.stretch);
      clocks.add(playedRun(state).reading);
      return false;
    });
    expect(clocks.size).toBeLessThanOrEqual(stretches.size);
  });
});
