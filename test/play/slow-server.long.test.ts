import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { timingResets } from '../../src/engine/kernel/timing-changes';
import { last, toArray } from '../../src/engine/kernel/vector';
import { processOf } from '../../src/engine/kernel/world';
import { repairs } from '../../src/engine/runs/repairs';
import { currentTrace, worldAtPlayhead } from '../../src/engine/runs/selectors';
import { nextServer, pressButton } from '../../src/state/player/acts/buttons';
import { toldRun } from '../../src/state/player/story/told-run';
import { moveActs, plainDiskItems } from '../../src/ui/actions/menu/process-items';
import { describeCuts } from '../../src/ui/stage/describe-cuts';
import { clusterOf, effectOf } from './cluster';

const t = createTranslator('en');

/** What the story says after this deed, each sentence with its reason. */
function toldAfter(getState, deed: () => unknown): readonly string[] {
  const from = getState().step;
  deed();
  getState().toEnd();
  return toArray(toldRun(getState()).telling.scenes)
    .filter(({ step }) => step > from)
    .map(({ claim: { says, because } }) => [says, ...(because ? [because] : [])].map((each) => t(each)).join(' '));
}

const raft = (timing: string, scale: number): string =>
  `protocol: raft; timing: {${timing}}; config: {heartbeatsWait: on, heartbeat: ${50 * scale}, electionTimeout: ${150 * scale}..${300 * scale}}`;
/** The presets of the view Network. */
const rafts = [
  raft('', 1),
  raft('latency: 15ms..30ms', 3),
  raft('latency: 75ms..150ms', 14),
  raft('disk: 50ms..150ms', 15),
];

describe('Move far away', () => {
  it.each(['servers: 5', 'servers: 3', ...rafts])('takes one sentence, and a write does not wait: %s', (setup) => {
    const { getState } = clusterOf(setup);
    const leader = nextServer(getState());
    const follower = leader === 2 ? 3 : 2;
    const { acts } = moveActs(worldAtPlayhead(getState()), follower);
    expect(toldAfter(getState, () => getState().act(acts))).toEqual([expect.stringMatching(/^S\d is now far away/)]);
    const told = toldAfter(getState, () => pressButton(getState(), 'write'));
    expect(told.join('\n')).toContain(`S${follower} is far away. The nearer servers were enough`);
    const { at, outcome } = last(currentTrace(getState()).head.world.requests);
    expect(outcome.at - at).toBeLessThan(2 * acts[0].range[0] + worldAtPlayhead(getState()).setup.timing.disk[1]);
    expect(nextServer(getState())).toBe(leader);
    getState().act(moveActs(worldAtPlayhead(getState()), follower).acts);
    expect(timingResets(worldAtPlayhead(getState()))).toEqual([]);
  });

  it.each(['servers: 5', 'protocol: raft'])('does not say that of a write that has waited: %s', (setup) => {
    const { getState } = clusterOf(setup);
    const followers = [1, 2, 3, 4].filter((id) => id !== nextServer(getState())).slice(0, 3);
    for (const id of followers) getState().act(moveActs(worldAtPlayhead(getState()), id).acts);
    expect(toldAfter(getState, () => pressButton(getState(), 'write')).join()).not.toContain('nearer');
  });
});

it.each(rafts)('lets one write topple a leader after Slow its disk: %s', (setup) => {
  for (const seed of [1, 2, 3]) {
    const { getState } = clusterOf(`${setup}; seed: ${seed}`);
    const [world, leader] = [worldAtPlayhead(getState()), nextServer(getState())];
    getState().act(plainDiskItems(processOf(world, leader), world, getState().entry.story)[0].actFor(0));
    getState().toEnd();
    pressButton(getState(), 'write');
    getState().toEnd();
    expect(nextServer(getState())).not.toBe(leader);
  }
});

it('returns to the timing of the setup with Restore all, in one sentence', () => {
  const changes = 'latency S1 S2 90ms; loss S2 S3 0%; slow S4 3x; run settled';
  const { getState } = clusterOf('timing: {latency: 10ms..20ms, loss: 1%}', changes);
  expect(repairs(worldAtPlayhead(getState()), getState().entry.story)).toEqual([]);
  expect(toldAfter(getState, () => pressButton(getState(), 'restore'))).toEqual([
    'All links and disks have their normal speed again.',
  ]);
  const { links, processes } = worldAtPlayhead(getState());
  for (const link of links.flat()) expect(link).toMatchObject({ latency: [10_000, 20_000], loss: 0.01, slowness: 1 });
  expect(processes[3].disk.slowness).toBe(1);
  expect(effectOf(getState(), 'restore')).toBe('nothingBroken');
});

it.each([
  ['', ''],
  ['latency S1 S2 90ms; loss S1 S2 5%', 'The link between S1 and S2: 90 ms, 5% lost.'],
  ['slow S2 10x', 'All links of S2: 10–50 ms. The disk of S2 takes 10 times as long.'],
  ['loss S1 S2 0%; loss S1 S3 0%; loss S2 S3 0%', 'All links: 0% lost.'],
])('describes what differs from the setup after “%s”', (commands, text) => {
  const state = clusterOf('servers: 3; timing: {loss: 1%}', commands).getState();
  expect(describeCuts(worldAtPlayhead(state), t)).toBe(text);
});
