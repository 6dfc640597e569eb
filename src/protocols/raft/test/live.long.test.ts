import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { replay } from '../../../engine/kernel/run';
import { at, last } from '../../../engine/kernel/vector';
import { secondsToRead } from '../../../engine/narration/reading-time';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { createPage } from '../../../state/page/create-page';
import type { Player } from '../../../state/player/contract';
import { mostUnattendedSteps } from '../../../state/player/live/life';
import { liveCluster } from '../../../state/player/live/live-fixture';
import { clusterStatus, isIdle } from '../../../state/player/playback/cluster-status';
import { isMoving } from '../../../state/player/playback/is-moving';
import { atViewPosition } from '../../../state/player/position';
import { tooBrief, watchHeadlines } from '../../../state/player/story/headlines-fixture';
import { currentScene } from '../../../state/player/story/told-run';
import { entries } from '../entries';

const [raft] = entries;
/** Its stories end at once, so everything happens on the copy. */
const untold = { ...raft, dialect: { ...raft.dialect, isSettled: () => true } };
const five = '---\nprotocol: raft\n---\nrun settled\n';
const termOf = (state: Player): number =>
  Math.max(...worldAtPlayhead(atViewPosition(state)).processes.map(({ disk }) => disk.stable.term));

async function withoutMajority() {
  const cluster = liveCluster(five, raft);
  cluster.get().command('crash S3 S4 S5');
  await cluster.watch(60, ({ life }) => life !== null);
  return cluster;
}

it('without a majority, terms rise at a pace that one can watch, until a third server starts', async () => {
  const { get, watch } = await withoutMajority();
  const [{ branches }, term] = [get(), termOf(get())];
  await watch(60);
  expect(termOf(get()) - term).toBeGreaterThan(10);
  expect(termOf(get()) - term).toBeLessThan(45);
  expect(get().branches).toBe(branches);
  const reached = termOf(get());
  get().command('start S3');
  await watch(200, isIdle);
  const run = currentTrace(get());
  expect(raft.dialect.roles.leader(run.head.world)).not.toBeNull();
  expect(last(replay(run).steps)).toEqual(last(run.steps));
  get().undo();
  expect(termOf(get())).toBe(reached);
});

it.each(['stepForward', 'nextScene', 'toEnd', 'leave'] as const)('%s loses no term that was shown', async (move) => {
  const { get, watch, leave } = await withoutMajority();
  await watch(40);
  const term = termOf(get());
  ({ ...get(), leave })[move]();
  expect(get().life).toBeNull();
  expect(termOf(get())).toBeGreaterThanOrEqual(term);
});

it('an export has the term on the screen, and the cluster goes on afterwards', async () => {
  const { get, watch, player } = await withoutMajority();
  const page = createPage(player);
  await watch(40);
  const [{ step }, term] = [atViewPosition(get()), termOf(get())];
  page.getState().openDialog('export');
  expect(get().step).toBe(step);
  await watch(60);
  expect(termOf(get())).toBeGreaterThan(term);
});

it('pauses after many steps and says why. Play keeps them, and goes on', async () => {
  const { get, watch } = await withoutMajority();
  const { step } = get();
  get().setSpeed(16);
  await watch(600, (state) => !isMoving(state));
  const paused = atViewPosition(get());
  expect([clusterStatus(get()), get().step]).toEqual(['long', step]);
  expect(paused.step - step).toBeGreaterThanOrEqual(mostUnattendedSteps);
  expect(paused.step - step).toBeLessThan(mostUnattendedSteps + 200);
  get().togglePlay();
  await watch(1);
  expect([clusterStatus(get()), get().step]).toEqual(['busy', paused.step]);
  expect(termOf(get())).toBeGreaterThan(termOf(paused));
}, 60_000);

it('the story of an act does not race through the retries of a candidate', () => {
  const { get } = liveCluster(`${five}leader set x 7\nrun settled\ncrash leader\nrun settled`, raft);
  get().command('isolate S2');
  get().toEnd();
  const term = termOf(get());
  get().command('crash S4');
  get().toEnd();
  expect(termOf(get())).toBe(term + 2);
  expect(clusterStatus(get())).toBe('paused');
});

/** The scenario needs the real `isSettled`, so the other one comes afterwards. */
function untoldAfter(text: string, lines: readonly string[]) {
  const cluster = liveCluster(text, raft);
  cluster.player.setState({ entry: untold });
  for (const line of lines) expect(cluster.get().command(line)).toBe(true);
  return cluster;
}

it('each key sentence on the copy stays long enough, and keeps its form from stretch to stretch', async () => {
  for (const line of ['crash leader', 'crash S3 S4 S5']) {
    const cluster = untoldAfter(five, [line]);
    const headlines = await watchHeadlines(cluster);
    expect(cluster.get().life.before).not.toBeNull();
    expect(headlines.length).toBeGreaterThan(1);
    expect(tooBrief(headlines)).toEqual([]);
    expect(headlines.slice(2, -1).filter(({ text }, i) => text === headlines[i + 1].text)).toEqual([]);
  }
});

it('each sentence on the copy stays long enough to read it, if every step is explained', async () => {
  const { get, watch } = untoldAfter(five, ['crash leader']);
  get().setExplaining(true);
  for (let i = 0; i < 4; i++) {
    const scene = currentScene(atViewPosition(get()));
    const seconds = await watch(30, (state) => currentScene(state).step !== scene.step);
    expect(seconds).toBeGreaterThan(secondsToRead(scene, createTranslator('en')) - 0.11);
    expect(seconds).toBeLessThan(30);
  }
});

it('a property that breaks on the copy stops it, and becomes part of the run', async () => {
  const setup = '---\nprotocol: raft\nservers: 3\nrules: {newer-log-wins: off}\n---\nrun 1ms\n';
  const { get, watch } = untoldAfter(`${setup}timer S1 electionTimeout in 0ms\nrun settled`, [
    'isolate S3',
    'S1 set x 1',
    'run until committed 2',
    'crash S1',
    'run 15ms',
    'heal',
    'timer S3 electionTimeout in 60ms',
  ]);
  expect(currentTrace(get()).violations.length).toBe(0);
  await watch(90);
  expect([get().step, isMoving(get())]).toEqual([at(currentTrace(get()).violations, 0).step, false]);
  expect(currentScene(get()).claim.tone).toBe('broken');
});

it('no loop hides a distant timer', async () => {
  const { watch } = untoldAfter(five, ['isolate S1', 'run 20ms', 'timer S1 electionTimeout in 8s']);
  expect(await watch(120, (state) => termOf(state) > 1)).toBeLessThan(70);
});
