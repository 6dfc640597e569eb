import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { tabRuns } from '../../src/app/protocol-tabs';
import { entries } from '../../src/cli/entries';
import { shippedScenarios } from '../../src/cli/shipped';
import { allPoints } from '../../src/engine/contract/crash-point';
import { createTranslator } from '../../src/engine/i18n/translator';
import { last, toArray } from '../../src/engine/kernel/vector';
import { loadCrashTable } from '../../src/engine/runs/crash-points/list';
import { maxBranches } from '../../src/engine/runs/limits';
import { currentTrace, stepAtPlayhead } from '../../src/engine/runs/selectors';
import { receiptOf } from '../../src/engine/story/receipts';
import { buttonsOf, pressButton } from '../../src/state/player/acts/buttons';
import { fillSheet } from '../../src/state/player/acts/crash-sheet';
import { createPlayer } from '../../src/state/player/create-player';
import { liveCluster } from '../../src/state/player/live/live-fixture';
import { keepAlive } from '../../src/state/player/playback/keep-alive';
import { stillClock } from '../../src/state/player/player-fixture';
import { sourceOf } from '../../src/state/player/source-fixture';
import { narrationOf } from '../../src/state/player/story/narration-of';
import { pendingPoint, playedPoint } from '../../src/state/player/story/played-point';
import { expectEveryFormat } from '../by-hand/whiteboard';
import { clusterOf, effectOf } from '../play/cluster';
import { crashSheetOf, idleCluster } from './clusters';
import { expectOwnOpening } from './expect-own-opening';

function openTab(id) {
  const text = readFileSync(shippedScenarios().find((each) => each.id === id).path, 'utf8');
  const player = createPlayer({ entries, scenarios: [sourceOf(id, text)], tabRuns }, stillClock(), {
    isWorkbench: false,
  });
  keepAlive(player, { isLive: true });
  return player;
}

const actsOf = (state) => toArray(currentTrace(state).interventions).map(({ act }) => act.type);
const rowsWith = async (state, flag) =>
  (await crashSheetOf(state)).rows.flatMap((row) => (row[flag] ? row.point.id : []));

function expectAtEnd(get, { heard, fate }) {
  get().toEnd();
  const { request, point } = playedPoint(get());
  expect(receiptOf(currentTrace(get()), get().entry, request), point.id).toMatchObject({ heard, fate });
}

describe('a crash point', () => {
  it.each([...tabRuns.filter((id) => !id.startsWith('fast-paxos')), 'service'])(
    'of %s ends as the panel has said, makes a vote without an earlier request, and comes back from every format',
    async (id) => {
      const get = (id === 'service' ? idleCluster(id) : openTab(id)).getState;
      const sheets = [await crashSheetOf(get()), await crashSheetOf(get(), 'follower')];
      for (const { point, outcome } of sheets.flatMap(({ rows }) => rows)) {
        expect(await get().playPoint(point.id), point.id).toBe(true);
        expect([stepAtPlayhead(get()).occurrence.act.type, get().isPlaying]).toEqual(['request', true]);
        expectAtEnd(get, outcome.during);
        expectOwnOpening(get());
        await expectEveryFormat(get());
        pressButton(get(), outcome.sequel === 'nextRequest' ? 'write' : 'restore');
        expectAtEnd(get, outcome.after);
      }
    },
  );

  it('is pending until it strikes, watched at its outcome, and gone after one Undo', async () => {
    const get = idleCluster('raft').getState;
    const flags = () =>
      Promise.all(['isPlayed', 'isPending', 'isWatched'].map(async (flag) => `${await rowsWith(get(), flag)}`));
    await get().playPoint('only-leader');
    expect(await flags()).toEqual(['only-leader', 'only-leader', '']);
    get().seekStep(playedPoint(get()).struckAt);
    expect(await flags()).toEqual(['only-leader', '', '']);
    get().toEnd();
    get().undo();
    expect([actsOf(get()), await flags()]).toEqual([[], ['', '', 'only-leader']]);
  });

  it('says so if an act cancels its fault', async () => {
    const get = idleCluster('twoPhase').getState;
    await get().playPoint('all-voted');
    pressButton(get(), 'split');
    expect([actsOf(get()), pendingPoint(get()), get().notice.id]).toEqual([
      ['request', 'partition'],
      null,
      'commands.pointCancelled',
    ]);
  });

  it('branches from the same start, however often you click', async () => {
    const get = idleCluster('twoPhase').getState;
    for (let click = 0; click < maxBranches + 5; click++) {
      expect(await get().playPoint(click % 2 ? 'all-voted' : 'commit-logged')).toBe(true);
      expect([actsOf(get()), get().branches.length]).toEqual([['request', 'crash'], Math.min(10, click + 1)]);
      get().toEnd();
      pressButton(get(), 'restore');
    }
    get().toEnd();
    await expectEveryFormat(get());
  });

  it('keeps its outcome while heartbeats go on', async () => {
    const { get, watch } = liveCluster('---\nservers: 5\n---\nrun settled\n');
    const { outcome } = (await crashSheetOf(get())).rows[1];
    get().live();
    await watch(30, () => get().life.step > get().step + 3);
    expect(get().life.step).toBeGreaterThan(get().step);
    await get().playPoint('one-follower');
    expect((await crashSheetOf(get())).rows[1].outcome).toBe(outcome);
    expectAtEnd(get, outcome.during);
  });

  it.each([
    ['zookeeper', 'one-follower'],
    ['raft', 'one-follower'],
    ['multi', 'one-follower'],
    ['paxos', 'one-acceptor'],
  ])('of %s that varies ends both ways if you try again', async (kind, id) => {
    const get = idleCluster(kind, { size: 5 }).getState;
    const fates = new Set();
    for (let attempt = 0; attempt < 8 && fates.size < 2; attempt++) {
      await get().tryPointAgain(id);
      const { outcome } = (await crashSheetOf(get())).rows.find(({ isPlayed }) => isPlayed);
      expectAtEnd(get, outcome.during);
      fates.add(outcome.after.fate.type);
    }
    expect(fates.size).toBe(2);
    await expectEveryFormat(get());
  });

  it.each([
    ['paxos', 3, 'P1 propose x; run settled', 'promised'],
    ['twoPhase', 3, 'C transfer 10; run settled; crash C', 'all-voted'],
    ['twoPhase', 3, 'C transfer 10; run settled; crash P2', 'all-voted'],
    ['twoPhase', 9, 'C transfer 10; run settled', 'all-voted'],
    ['zookeeper', 3, 'crash S1; crash S2', 'majority'],
  ])('of %s of size %i goes back after "%s", and says so', async (kind, size, commands, id) => {
    const get = idleCluster(kind, { size, commands }).getState;
    const before = currentTrace(get());
    expect((await crashSheetOf(get())).isReplay).toBe(true);
    await get().playPoint(id);
    expect([get().branch, get().notice.id, playedPoint(get()).request]).toEqual([1, 'commands.replayed', 0]);
    expect(get().branches[0].trace).toBe(before);
  });

  it.each(['C transfer 10', 'by hand; C transfer 10'])('lets the request of "%s" finish first', async (commands) => {
    const get = idleCluster('twoPhase', { commands }).getState;
    await get().playPoint('commit-to-one');
    expect(receiptOf(playedPoint(get()).start.trace, get().entry, 0).heard).toBe('ok');
    expectAtEnd(get, { heard: 'ok', fate: { type: 'blocked', count: 2 } });
  });

  it('has the outcome of the rules that are on', async () => {
    const { rows } = await crashSheetOf(
      clusterOf('protocol: two-phase-commit; rules: {in-doubt-waits: off}').getState(),
    );
    expect(rows.map(({ outcome }) => outcome.during.fate.type)).toContain('inconsistent');
  });

  it('names the state of each participant in this transfer, and not in the one before', async () => {
    const { rows } = await crashSheetOf(openTab('s-2pc-1').getState());
    const states = ({ members }) => members.map(({ state }) => state).join(' ');
    expect([rows[0], rows[3]].map(({ outcome }) => [states(outcome.during), states(outcome.after)])).toEqual([
      ['blocked none none', 'aborted none none'],
      ['committed blocked blocked', 'committed committed committed'],
    ]);
  });

  it('answers to the id of a merged row, and refuses one that it cannot reach', async () => {
    const get = idleCluster('zookeeper').getState;
    expect([await get().playPoint('nonsense'), get().notice.id]).toEqual([false, 'refused.pointUnreached']);
    await get().playPoint('one-follower');
    expect(playedPoint(get()).point).toMatchObject({ id: 'majority', name: { id: 'story.point.majorityOfTwo' } });
  });

  it.each([
    ['main-job', 'sync.drop'],
    ['raft-healthy', 'drops'],
  ])('lets the old leader of %s drop what only it has', async (id, kind) => {
    const get = openTab(id).getState;
    await get().playPoint('only-leader');
    get().toEnd();
    pressButton(get(), 'restore');
    get().toEnd();
    const { step } = last(currentTrace(get()).interventions);
    expect(
      narrationOf(get())
        .quick()
        .keys.flatMap((key) => (key.step >= step ? key.claim.kind : []))
        .join(),
    ).toContain(kind);
  });

  it('is computed with a pause after each step, and reported as soon as it has its outcome', async () => {
    const get = idleCluster('zookeeper').getState;
    const state = get();
    const known = [];
    const work = fillSheet(state, await loadCrashTable(state.entry), 'leader', ({ rows }) =>
      known.push(rows.filter(({ outcome }) => outcome).length),
    );
    const pauses = [...work].length;
    for (const id of ['only-leader', 'majority', 'committed']) await get().playPoint(id);
    expect(pauses).toBeGreaterThan(get().playedPoints.reduce((sum, { askedAt, endsAt }) => sum + endsAt - askedAt, 0));
    expect(known).toEqual([1, 2, 3]);
  });

  it('is in the reference, and has its texts in both languages', async () => {
    const reference = readFileSync('docs/reference/crash-points.md', 'utf8');
    const tables = await Promise.all(entries.map(loadCrashTable));
    expect(entries.flatMap(({ protocol }, i) => (tables[i] ? [] : protocol.id))).toEqual(['fast-paxos']);
    for (const { id, name, phase, isStar } of tables.flatMap((table) => (table ? allPoints(table) : []))) {
      expect(reference).toContain(`${isStar ? '★ ' : ''}\`${id}\``);
      for (const text of [name, phase.name]) {
        expect(createTranslator('en')(text)).not.toContain(text.id);
        expect(createTranslator('zh-CN')(text)).toMatch(/\p{Script=Han}/u);
      }
    }
  });
});

describe('Kill', () => {
  it('replays the same request as the panel', async () => {
    const get = openTab('paxos-one-value').getState;
    await get().playPoint('promised');
    get().toEnd();
    pressButton(get(), 'write');
    get().toEnd();
    expect(effectOf(get(), 'kill')).toBe('noLeader');
    pressButton(get(), 'restore');
    get().toEnd();
    expect(buttonsOf(get())[0].name.values.name).toBe((await crashSheetOf(get())).victim);
  });

  it.each([
    ['s-2pc-1', 'Kill C mid-transfer'],
    ['s-3pc-2-phases', 'Kill C mid-transfer'],
    ['paxos-one-value', 'Kill P1 mid-proposal'],
    ['paxos-commit-all-prepared', 'Kill C mid-transfer'],
    ['saga-completes', 'Kill O mid-order'],
    ['tcc-confirms', 'Kill O mid-order'],
    ['outbox-healthy', 'Kill O mid-order'],
  ])('throughout the opening of %s is "%s"', (id, name) => {
    const get = openTab(id).getState;
    for (let step = get().scriptEnd; step >= 0; step--) {
      get().seekStep(step);
      expect(createTranslator('en')(buttonsOf(get())[0].name)).toBe(name);
    }
    pressButton(get(), 'kill');
    expect(pendingPoint(get()).point.isStar).toBe(true);
  });

  it.each([
    ['twoPhase', '', 'point'],
    ['twoPhase', 'C transfer 10', 'crash C'],
    ['twoPhase', 'crash P1', 'crash C'],
    ['twoPhase', 'by hand', 'crash C'],
    ['paxos', 'P1 propose x; run settled', 'point'],
  ])('in %s after "%s" means %s', (kind, commands, effect) => {
    expect(effectOf(idleCluster(kind, { commands }).getState(), 'kill')).toBe(effect);
  });

  it.each([
    [{}, 'request crash'],
    [{ isTalk: true }, 'request crash'],
    [{ selection: { type: 'process', id: 0 } }, 'crash'],
    [{ isWorkbench: true }, 'crash'],
    [{ isLive: false }, 'crash'],
  ])('by its key, with %j, adds "%s"', (changes, acts) => {
    const player = idleCluster('twoPhase');
    player.setState(changes);
    player.getState().actByKey('crash');
    expect(actsOf(player.getState()).join(' ')).toBe(acts);
  });
});
