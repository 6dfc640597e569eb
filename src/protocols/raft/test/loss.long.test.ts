import { expect, it } from 'vitest';
import { liveCluster } from '../../../state/player/live/live-fixture';
import { endNote } from '../../../state/player/playback/cluster-status';
import { headlineScene } from '../../../state/player/story/played-run';
import { entries } from '../entries';

const [raft] = entries;
const lossy = (loss, seed = 1) =>
  liveCluster(`---\nprotocol: raft\nseed: ${seed}\ntiming: {loss: ${loss}%}\n---\nrun settled\n`, raft);

it.each([1, 2, 3])('with 30% loss and seed %i, lost heartbeats are the headline within a minute', async (seed) => {
  const { get, watch } = lossy(30, seed);
  get().live();
  const notes = new Set();
  const seconds = await watch(60, (state) => {
    notes.add(endNote(get()));
    const { because } = headlineScene(state).claim;
    return state.step > get().step && because?.id === 'timeouts.lost' && because.values.what === 'heartbeat';
  });
  expect(seconds).toBeLessThan(60);
  expect(notes).not.toContain('story.cluster.idle');
});

it.each([
  [1, 'story.cluster.lossy'],
  [0, 'story.cluster.idle'],
])('with a loss of %i percent and no news, the page rests at %s', async (loss, note) => {
  const { get, watch } = lossy(loss);
  get().live();
  expect(await watch(60, () => endNote(get()) === note)).toBeLessThan(60);
});
