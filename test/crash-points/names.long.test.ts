import { expect, it } from 'vitest';
import { actorOf, worldAt } from '../../src/engine/kernel/run';
import { toArray } from '../../src/engine/kernel/vector';
import { listPoints, loadCrashTable } from '../../src/engine/runs/crash-points/list';
import { outcomeOf } from '../../src/engine/runs/crash-points/outcome';
import { strike } from '../../src/engine/runs/crash-points/strike';
import { finish } from '../../src/engine/runs/work';
import { startOf } from '../../src/state/player/acts/play-point';
import { seedsOf } from '../share';
import { idleCluster, kinds, summaryOf } from './clusters';

/** What the cards, the disks and the messages show just before the fault. It asks nothing that the tables define. */
function sceneOf({ entry }, { trace, askedAt, struckAt, victim }, size) {
  const [before, world] = [worldAt(trace, askedAt - 1), worldAt(trace, struckAt - 1)];
  const steps = toArray(trace.steps, askedAt, struckAt);
  const cellsOf = (of, i) => entry.story.place(of.processes[i], of).cells;
  const cells = world.processes.flatMap(({ id }, i) =>
    cellsOf(world, i).flatMap((cell) => (cell.slot > (cellsOf(before, i).at(-1)?.slot ?? -1) ? { ...cell, id } : [])),
  );
  const messages = steps.flatMap(({ effects }) => effects.flatMap((effect) => effect.message ?? []));
  const disks = world.processes.map(({ disk }) => disk.stable);
  const count = (test) => disks.filter(test).length;
  return {
    size,
    majority: (size + 1) / 2,
    disks,
    count,
    isOnlyOn: (servers) =>
      cells.length === servers && cells.every(({ where }) => where === 'disk') && cells.some(({ id }) => id === victim),
    saved: cells.filter(({ where }) => where === 'disk').length,
    knowing: toArray(trace.milestones)
      .filter(
        ({ step, milestone }) => step >= askedAt && ['committed', 'chosen', 'learned', 'decided'].includes(milestone),
      )
      .map(({ process }) => (process === victim ? 'victim' : 'other'))
      .join(),
    sent: (type) => messages.filter((message) => message.type === type).length,
    victimGot: (type) =>
      steps.filter((step) => actorOf(step) === victim && step.occurrence.event?.message?.type === type).length,
    logged: (type) => count(({ log }) => log.some((record) => record.type === type)),
    records: disks
      .slice(1)
      .map(({ lastRecord }) => lastRecord?.state ?? 'none')
      .join(),
  };
}

// For each point: what its name says, and the outcome of the textbooks (model-labelled). N is the number of participants.
const dropped = 'noAnswer, dropped, dropped';
const kept = 'noAnswer, tookEffect, tookEffect';
const confirmed = 'ok, tookEffect, tookEffect';
const refused = 'refused, dropped, dropped';
const varies = null;

const log = {
  'only-leader': [(s) => s.isOnlyOn(1) && !s.knowing, dropped],
  'one-follower': [(s) => s.isOnlyOn(2) && s.majority > 2 && !s.knowing, varies],
  majority: [(s) => s.isOnlyOn(s.majority) && !s.knowing, kept],
  committed: [(s) => s.saved >= s.majority && s.knowing === 'victim', confirmed],
};
const twoPhase = {
  'one-asked': [(s) => s.sent('QUERY-TO-COMMIT') === 1, 'noAnswer, 1 blocked, dropped'],
  'all-voted': [(s) => s.logged('prepared') === s.size && !s.logged('commit'), 'noAnswer, N blocked, dropped'],
  'commit-logged': [(s) => s.logged('commit') === 1 && !s.sent('COMMIT'), 'ok, N blocked, tookEffect'],
  'commit-to-one': [(s) => s.sent('COMMIT') === 1, 'ok, N-1 blocked, tookEffect'],
};
const skeen = {
  'all-voted': [(s) => s.sent('VOTE') === s.size && !s.sent('PreCommit'), dropped],
  'precommit-to-one': [(s) => s.sent('PreCommit') === 1, kept],
  'precommit-to-all': [(s) => s.sent('PreCommit') === s.size && !s.logged('commit'), kept],
  'cut-before-precommit': [
    (s) => s.sent('PreCommit') === s.size && !s.victimGot('PreCommit'),
    'ok, inconsistent, inconsistent',
  ],
  'cut-after-precommit': [(s) => s.victimGot('PreCommit') === 1 && !s.logged('commit'), confirmed],
  'commit-to-one': [(s) => s.sent('doCommit') === 1, confirmed],
};
const but = (rows, outcomes) =>
  Object.fromEntries(Object.entries(rows).map(([id, [isTrue, usual]]) => [id, [isTrue, outcomes[id] ?? usual]]));
const accepted = (s) => s.count((disk) => disk.accepted !== null);
const prepared = (s) => s.count(({ vote }) => vote === 'prepared');

const expected = {
  zookeeper: log,
  service: but(log, { committed: kept }),
  raft: log,
  multi: but(log, { 'only-leader': 'noAnswer, undecided, dropped' }),
  paxos: {
    promised: [(s) => s.victimGot('Promise') === s.majority && !accepted(s), 'noAnswer, dropped, otherValue'],
    'one-acceptor': [(s) => accepted(s) === 1, varies],
    chosen: [(s) => accepted(s) === s.majority && !s.knowing, kept],
  },
  paxosCommit: {
    'nobody-asked': [(s) => prepared(s) === 1 && !s.sent('Prepare'), refused],
    'all-voted': [(s) => prepared(s) === 3 && !s.knowing, confirmed],
    decided: [(s) => s.knowing === 'victim' && !s.count(({ outcome }) => outcome), confirmed],
  },
  twoPhase,
  cooperative: but(twoPhase, { 'one-asked': dropped, 'commit-to-one': confirmed }),
  presumedAbort: twoPhase,
  presumedCommit: twoPhase,
  skeen,
  book: but(skeen, {
    'precommit-to-one': 'noAnswer, inconsistent, inconsistent',
    'precommit-to-all': 'noAnswer, tookEffect, inconsistent',
    'cut-before-precommit': refused,
    'cut-after-precommit': 'refused, inconsistent, inconsistent',
  }),
  saga: {
    'stock-taken': [(s) => s.records === 'applied,none', 'noAnswer, halfDone, dropped'],
    paid: [(s) => s.records === 'applied,applied', 'noAnswer, halfDone, dropped'],
  },
  tcc: {
    'both-frozen': [(s) => s.records === 'tried,tried', 'noAnswer, halfDone, dropped'],
    'one-confirmed': [(s) => s.records === 'confirmed,tried', 'noAnswer, halfDone, tookEffect'],
  },
  outbox: {
    saved: [(s) => s.disks[0].orders.length === 1 && s.records === 'none,none', 'ok, halfDone, tookEffect'],
    delivered: [(s) => s.records === 'applied,applied' && s.disks[0].calls.length > 0, confirmed],
  },
};

async function expectTrueNames(kind, { size, seed, commands = '' }, checksOutcomes) {
  const state = idleCluster(kind, { size, seed, commands }).getState();
  const start = finish(startOf(state, await loadCrashTable(state.entry)));
  const points = listPoints(start.table, start.trace.head.world);
  expect(start.isReplay).toBe(false);
  expect(points.map(({ id }) => id)).toEqual(
    Object.keys(expected[kind]).filter((id) => size > 3 || id !== 'one-follower'),
  );
  for (const point of points) {
    const [isTrue, outcome] = expected[kind][point.id];
    const where = `${point.id}, seed ${seed}`;
    const struck = finish(strike(start, point, point.varies ? seed % 3 : 0));
    expect(struck && isTrue(sceneOf(start, struck, size)), where).toBe(true);
    // Without one of five servers, every quorum has the follower with the write.
    expect(point.varies, where).toBe(outcome === varies && !commands.includes('crash'));
    if (checksOutcomes && outcome !== varies)
      expect(summaryOf(finish(outcomeOf(start, struck))), where).toBe(
        outcome.replace(/\bN(?:-(\d))?/, (_, less = 0) => size - less),
      );
  }
}

const sizesOf = (kind) => (['saga', 'tcc', 'outbox'].includes(kind) ? [3] : [3, 5, 9]);

it.each(kinds.flatMap((kind) => sizesOf(kind).map((size) => [kind, size])))(
  'in %s of size %i, each point strikes where its name is true, and ends as in the textbook',
  async (kind, size) => {
    for (const seed of seedsOf(size === 9 ? 4 : 10)) await expectTrueNames(kind, { size, seed }, seed === 1);
  },
);

it.each(['zookeeper', 'raft', 'multi'])(
  'in %s, the names stay true with a slow disk, or a dead follower',
  async (kind) => {
    for (const commands of ['slow disk leader 20x', 'slow disk S1 20x', 'crash S1; run settled'])
      await expectTrueNames(kind, { size: 5, seed: 1, commands }, false);
  },
);
