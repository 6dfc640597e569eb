import { describe, expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { isHoldBack } from '../../src/engine/contract/crash-point';
import { createTranslator } from '../../src/engine/i18n/translator';
import { inFlight } from '../../src/engine/kernel/intervene';
import { toArray } from '../../src/engine/kernel/vector';
import { commandsAfter, ownCommandsAfter } from '../../src/engine/runs/command-text';
import { currentTrace, worldAtPlayhead } from '../../src/engine/runs/selectors';
import { reopen } from '../../src/engine/sharing/reopen';
import { savedRunOf } from '../../src/engine/sharing/save-run';
import { tell } from '../../src/engine/story/telling';
import { mainButton, suggestion } from '../../src/state/page/suggestion';
import { pressButton } from '../../src/state/player/acts/buttons';
import { narrationOf } from '../../src/state/player/story/narration-of';
import { headlineScene, playedRun } from '../../src/state/player/story/played-run';
import { currentScene, toldRun } from '../../src/state/player/story/told-run';
import { idleCluster, kinds } from '../crash-points/clusters';
import { hastySentences } from './pace';
import { falsePointSentences } from './point-truths';
import { timedPoint, timedPoints } from './timed-point';

const english = createTranslator('en');
const textsOf = (keys): readonly string[] => keys.map(({ claim }) => english(claim.says));

it.each(kinds)('each point of %s ends within 25 seconds, with true sentences and time to read them', async (kind) => {
  // With three servers, one follower is no point of its own.
  const size = ['zookeeper', 'raft'].includes(kind) ? 5 : 3;
  const { first, later } = await timedPoints(idleCluster(kind, { size }));
  for (const { id, seconds, state } of [...first, ...later]) {
    expect(seconds, id).toBeLessThanOrEqual(25);
    expect([...falsePointSentences(state), ...hastySentences(state)], id).toEqual([]);
  }
});

it('names the chosen value, which need not be that of the dead proposer', async () => {
  const player = idleCluster('paxos');
  pressButton((await timedPoint(player, 'one-acceptor')).state, 'restore');
  player.getState().toEnd();
  pressButton(player.getState(), 'kill');
  player.getState().toEnd();
  expect(textsOf(narrationOf(player.getState()).quick().keys)).toEqual(
    expect.arrayContaining([
      expect.stringContaining('must propose x, not y'),
      'P1 loses power just after x is chosen.',
    ]),
  );
});

describe('the election after a point', () => {
  it('takes one sentence from the second point on', async () => {
    const player = idleCluster('zookeeper', { size: 5 });
    expect(textsOf((await timedPoint(player, 'only-leader')).keys)).toContain('A majority has promised epoch 2.');
    expect(textsOf((await timedPoint(player, 'only-leader')).keys)).toEqual([
      'A client asks S5: create /a',
      'S5 loses power. Only its own disk has the write.',
      'After a timeout, the election of a new leader begins.',
      'S4 leads. Uncommitted write 1.1 is lost.',
    ]);
    expect(textsOf((await timedPoint(player, 'one-follower')).keys)).toContainEqual(
      expect.stringMatching(/better vote overturns/),
    );
    player.setState({ isTalk: true });
    expect(playedRun(player.getState())).toBe(toldRun(player.getState()));
  });

  it('gets that sentence even if no client notices it', async () => {
    const player = idleCluster('service');
    const { keys } = await timedPoint(player, 'majority');
    player.getState().seekStep(keys.find(({ claim }) => claim.kind === 'serving').step - 1);
    player.getState().play();
    expect(headlineScene(player.getState()).claim.says.id).toBe('story.point.election');
  });

  it('stays whole if no majority is left', async () => {
    const player = idleCluster('zookeeper', { commands: 'crash S1; run settled' });
    await timedPoint(player, 'only-leader');
    expect(textsOf((await timedPoint(player, 'only-leader')).keys).join()).not.toMatch(/new leader begins/);
  });
});

describe('a delay', () => {
  it.each([
    ['zookeeper', 'majority'],
    ['service', 'only-leader'],
    ['raft', 'majority'],
    ['multi', 'only-leader'],
    ['paxos', 'one-acceptor'],
    ['tcc', 'one-confirmed'],
  ] as const)('of a point is not told, even in a reopened run: %s', async (kind, id) => {
    const { state } = await timedPoint(idleCluster(kind), id);
    const registry = { entries, scenarios: [state.scenario] };
    const trace = currentTrace(reopen(savedRunOf(state, registry), registry).run);
    expect(toArray(trace.interventions).some(({ act }) => isHoldBack(act))).toBe(true);
    expect(toArray(tell(trace, state.entry.story).scenes).map(({ claim }) => claim.kind)).not.toContain('act.delay');
    const others = commandsAfter(trace, -1, state.entry).filter(({ text }) => !text.startsWith('delay'));
    expect(ownCommandsAfter(trace, -1, state.entry)).toEqual(others);
  });

  it('of the user is told', () => {
    const { getState } = idleCluster('zookeeper', { commands: 'S3 create /a 1' });
    getState().act({ type: 'delay', message: inFlight(worldAtPlayhead(getState()))[0].id, by: 10_000 });
    getState().pause();
    expect(currentScene(getState()).claim.kind).toBe('act.delay');
  });
});

describe('after "only the leader has it"', () => {
  it.each([
    ['zookeeper', ''],
    ['zookeeper', 'crash leader; run leaderElected; run settled'],
    ['service', ''],
    ['raft', ''],
    ['raft', 'crash leader; run leaderElected; run settled'],
  ] as const)('%s leads to Restore all, and the old leader drops the write (%s)', async (kind, commands) => {
    const player = idleCluster(kind, { size: 5, commands });
    const { state } = await timedPoint(player, 'only-leader');
    const [, name] = /^What if (S\d) returns with that write/.exec(english(suggestion(state).asks));
    expect(mainButton(state)).toBe('restore');
    pressButton(state, 'restore');
    player.getState().toEnd();
    const told = textsOf(
      narrationOf(player.getState())
        .quick()
        .keys.filter(({ step }) => step > state.step),
    );
    expect(told).toContainEqual(expect.stringMatching(`^${name} (now )?drops`));
  });

  it('Multi-Paxos suggests another write, which it does not after a chosen one', async () => {
    const player = idleCluster('multi');
    const { state } = await timedPoint(player, 'only-leader');
    expect([suggestion(state).commands, mainButton(state)]).toEqual([[expect.stringMatching('propose v2')], 'write']);
    expect(suggestion((await timedPoint(player, 'majority')).state)).toBeNull();
  });
});
