import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { actorOf, worldAt } from '../../src/engine/kernel/run';
import { toArray } from '../../src/engine/kernel/vector';
import { processOf } from '../../src/engine/kernel/world';
import { listPoints, loadCrashTable } from '../../src/engine/runs/crash-points/list';
import { outcomeOf } from '../../src/engine/runs/crash-points/outcome';
import { strike } from '../../src/engine/runs/crash-points/strike';
import { finish } from '../../src/engine/runs/work';
import { crashLinkProblem } from '../../src/engine/sharing/crash-link';
import { mainButton, suggestion } from '../../src/state/page/suggestion';
import { pressButton } from '../../src/state/player/acts/buttons';
import { startOf } from '../../src/state/player/acts/play-point';
import { narrationOf } from '../../src/state/player/story/narration-of';
import { headlineScene } from '../../src/state/player/story/played-run';
import { panelContent } from '../../src/ui/band/crash-points/panel-content';
import { seedsOf } from '../share';
import { crashSheetOf, idleCluster, summaryOf } from './clusters';

const english = createTranslator('en');

/** What the victim has done before the fault, and what its disk keeps. It asks nothing that the tables define. */
function sceneOf({ entry }, { trace, askedAt, struckAt, victim, leader }) {
  const steps = toArray(trace.steps, askedAt, struckAt);
  const newestCell = (step) => {
    const world = worldAt(trace, step);
    return entry.story.place(processOf(world, victim), world).cells.at(-1);
  };
  const newCell = (step) => (newestCell(step)?.slot > (newestCell(askedAt - 1)?.slot ?? -1) ? newestCell(step) : null);
  const sent = (type) =>
    steps.some((step) => actorOf(step) === victim && step.effects.some(({ message }) => message?.type === type));
  const milestones = toArray(trace.milestones).filter(({ step }) => step >= askedAt);
  return {
    isLeader: victim === leader,
    sent,
    where: () => [struckAt - 1, struckAt].map((step) => newCell(step)?.where ?? 'nowhere').join(),
    isCommitted: milestones.some(({ milestone }) => milestone === 'committed' || milestone === 'chosen'),
    logged: (type) => processOf(trace.head.world, victim).disk.stable.log.some((record) => record.type === type),
  };
}

// For each point: what its name says, and the outcome of the textbooks (model-labelled).
const confirmed = 'ok, tookEffect, tookEffect';
const refused = 'refused, dropped, dropped';
const log = {
  'follower-received': [(s) => s.where() === 'memory,nowhere' && !s.isCommitted, confirmed],
  'follower-saved': [(s) => s.where() === 'disk,disk' && !s.isCommitted, confirmed],
};
const commit = {
  'participant-asked': [(s) => !s.sent('VOTE') && !s.logged('prepared'), refused],
  'participant-voted': [(s) => s.sent('VOTE') && s.logged('prepared') && !s.logged('commit'), confirmed],
  'participant-committed': [(s) => s.logged('commit') && !s.sent('ACKNOWLEDGMENT'), confirmed],
};
const expected = {
  zookeeper: log,
  service: log,
  raft: log,
  multi: log,
  twoPhase: commit,
  cooperative: commit,
  presumedAbort: commit,
  presumedCommit: commit,
  skeen: commit,
  book: { ...commit, 'participant-voted': [(s) => s.sent('VOTE') && !s.logged('redo'), refused] },
};

async function expectTrueNames(kind, cluster) {
  const state = idleCluster(kind, cluster).getState();
  const start = finish(startOf(state, await loadCrashTable(state.entry), 'follower'));
  const points = listPoints(start.table, start.trace.head.world, 'follower');
  expect([start.isReplay, points.map(({ id }) => id)]).toEqual([false, Object.keys(expected[kind])]);
  for (const point of points) {
    const [isTrue, outcome] = expected[kind][point.id];
    const where = `${point.id} in ${JSON.stringify(cluster)}`;
    const struck = finish(strike(start, point));
    expect(struck, where).not.toBeNull();
    const scene = sceneOf(start, struck);
    expect(!scene.isLeader && isTrue(scene), where).toBe(true);
    expect(summaryOf(finish(outcomeOf(start, struck))), where).toBe(outcome);
    expect(await crashLinkProblem({ panel: null, point: point.id }, state.entry)).toBeNull();
  }
}

const outcomesOf = async (kind, cluster) =>
  (await crashSheetOf(idleCluster(kind, cluster).getState(), 'follower')).rows.map(
    ({ outcome }) => outcome && `${summaryOf(outcome)}, ${outcome.after.heard}`,
  );

describe('a point of a follower', () => {
  it.each(Object.keys(expected))('strikes where its name is true in %s, and ends as in the textbook', async (kind) => {
    for (const size of [3, 4, 5, 9]) for (const seed of seedsOf(3)) await expectTrueNames(kind, { size, seed });
  });

  it.each(['zookeeper', 'raft', 'multi'])('does so in %s with a slow disk, or a dead server', async (kind) => {
    for (const commands of ['slow disk leader 20x', 'slow disk S2 20x', 'crash S2; run settled'])
      await expectTrueNames(kind, { size: 5, commands });
  });

  it.each([
    ['raft', 'waiting, undecided, tookEffect, ok', 'waiting, undecided, tookEffect, ok'],
    ['multi', 'waiting, undecided, tookEffect, ok', 'waiting, tookEffect, tookEffect, ok'],
    ['zookeeper', 'noAnswer, undecided, tookEffect, noAnswer', 'noAnswer, undecided, tookEffect, noAnswer'],
  ])('holds the write up in %s if the quorum needs that follower', async (kind, ...outcomes) => {
    expect(await outcomesOf(kind, { commands: 'crash S2; run settled' })).toEqual(outcomes);
  });

  it('stays in a cluster with a dead participant, where nobody commits', async () => {
    const aborted = `${refused}, refused`;
    expect(await outcomesOf('twoPhase', { commands: 'crash P3' })).toEqual([aborted, aborted, null]);
    const get = idleCluster('twoPhase', { commands: 'crash P3' }).getState;
    expect([await get().playPoint('participant-committed'), get().notice.id]).toEqual([
      false,
      'refused.pointUnreached',
    ]);
    await get().playPoint('participant-voted');
    expect((await crashSheetOf(get())).rows.every(({ isReachable }) => isReachable)).toBe(true);
  });

  it('has a table that names the victim, and ends with its restart', async () => {
    const sheet = await crashSheetOf(idleCluster('multi').getState(), 'follower');
    expect(panelContent(sheet, true, english)).toMatchObject({
      roles: { leader: { name: 'the leader' }, follower: { name: 'a follower' } },
      note: 'Power cut: its messages in flight are lost.',
      labels: { during: 'While S2 is dead', after: 'After S2 restarts' },
    });
  });
});

describe('the story', () => {
  const keysOf = (state) =>
    narrationOf(state)
      .quick()
      .keys.map(({ claim }) => english(claim.says));

  async function played(kind, id) {
    const get = idleCluster(kind).getState;
    await get().playPoint(id);
    get().toEnd();
    return get;
  }

  it.each([
    ['twoPhase', 'participant-asked', 'has nothing to finish', 'P3 found no Yes on its disk, and asked nobody.'],
    ['twoPhase', 'participant-voted', 'finds its Yes on disk', 'P3 found its Yes on disk, was in doubt, and asked C.'],
    ['skeen', 'participant-voted', 'finds its Yes on disk', 'was in doubt, and asked the others.'],
    ['book', 'participant-voted', 'has nothing to finish', 'P3 found no Yes on its disk, and asked nobody.'],
    [
      'presumedCommit',
      'participant-committed',
      'has the outcome',
      'its disk has the outcome. So it has nothing to ask.',
    ],
    ['twoPhase', 'participant-committed', 'has the outcome', 'P3 found its commit on disk, and asked nobody.'],
    ['raft', 'follower-received', 'The write is not on its disk', 'S2 had lost the write, and has got it again.'],
    ['multi', 'follower-received', 'S2 catches up to slot 1', 'S2 had lost the write, and has got it again.'],
    ['zookeeper', 'follower-saved', 'finds the write on its disk', 'S1 still had the write on its disk.'],
    ['service', 'follower-saved', 'finds the write on its disk', 'S2 still had the write on its disk.'],
  ])('of %s at %s leads to the restart, and tells what the victim finds', async (kind, id, told, ending) => {
    const get = await played(kind, id);
    expect([english(suggestion(get()).asks), mainButton(get())]).toEqual([
      expect.stringContaining('when it returns'),
      'restore',
    ]);
    pressButton(get(), 'restore');
    get().toEnd();
    expect(keysOf(get())).toContainEqual(expect.stringContaining(told));
    const { says, because } = headlineScene(get()).claim;
    expect(`${english(says)} ${english(because)}`).toContain(ending);
  });

  it('tells the return even if the user restarts the victim before the story has ended', async () => {
    const get = await played('twoPhase', 'participant-voted');
    get().seekStep(
      narrationOf(get())
        .quick()
        .keys.find(({ claim }) => claim.kind === 'all.commit').step,
    );
    pressButton(get(), 'restore');
    get().toEnd();
    const { says, because } = headlineScene(get()).claim;
    expect(english(says)).toBe('All three have committed.');
    expect(english(because)).toContain('P3 found its Yes on disk, was in doubt, and asked C.');
  });

  it.each(['zookeeper', 'raft', 'multi'])('of %s says that a quorum remains', async (kind) => {
    const get = await played(kind, 'follower-saved');
    expect(english(headlineScene(get()).claim.because)).toMatch(/still leads\. A quorum remains without/);
  });

  it('of Raft stops where a follower stores the entry, but only if it explains every step', () => {
    const get = idleCluster('raft').getState;
    pressButton(get(), 'write');
    get().toEnd();
    const { everyStep, quick } = narrationOf(get());
    const lastKinds = (scenes, count) => scenes.slice(-count).map(({ claim }) => claim.kind);
    expect(lastKinds(toArray(everyStep.telling.scenes), 3)).toEqual(['act.request', 'stores', 'committed']);
    expect(lastKinds(quick().keys, 2)).toEqual(['act.request', 'committed']);
  });
});
