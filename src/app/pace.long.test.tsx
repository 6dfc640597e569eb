import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it, vi } from 'vitest';
import { entries } from '../cli/entries';
import { shippedScenarios } from '../cli/shipped';
import { foundId } from '../engine/findings/found-id';
import { createTranslator } from '../engine/i18n/translator';
import { toArray } from '../engine/kernel/vector';
import { resizedId } from '../engine/runs/resized-id';
import { ownId } from '../engine/runs/start/own-id';
import { reopen } from '../engine/sharing/reopen';
import { savedRunOf } from '../engine/sharing/save-run';
import { secondAt } from '../engine/story/reading';
import { createPage } from '../state/page/create-page';
import { openLink } from '../state/page/open-link';
import { playAlone } from '../state/page/open-tab';
import { resize } from '../state/page/resize';
import { returnToRun } from '../state/page/return-to-run';
import { startOver } from '../state/page/start-over';
import { mainButton } from '../state/page/suggestion';
import { nextQuestion } from '../state/page/what-next';
import { buttonsOf, pressButton } from '../state/player/acts/buttons';
import { liveCluster } from '../state/player/live/live-fixture';
import { sourceOf } from '../state/player/source-fixture';
import { tooBrief, watchHeadlines } from '../state/player/story/headlines-fixture';
import { narrationOf } from '../state/player/story/narration-of';
import { playsQuickly } from '../state/player/story/pace';
import { headlineScene, playedRun } from '../state/player/story/played-run';
import { currentScene, toldRun } from '../state/player/story/told-run';
import { Speed } from '../ui/band/speed';
import { ask, askedClaim, openQuestion, stopAsking } from '../ui/caption/asking';
import { useSummary } from '../ui/caption/run-end';
import { markupIn } from '../ui/page/page-fixture';
import { runClock } from '../ui/stage/flight-clock';
import { createClockSelector } from '../ui/stage/use-flight-clock';
import { protocolTabs, tabRuns } from './protocol-tabs';

const scenarios = shippedScenarios()
  .filter(({ id }) => [...tabRuns, 'fle-3'].includes(id))
  .map(({ id, path }) => sourceOf(id, readFileSync(path, 'utf8')));
const registry = { entries, scenarios, tabRuns };
const three = '---\nservers: 3\n---\nrun settled\n';

beforeAll(() => {
  // The page keeps the first answer, so all tests of a worker must give the same one. With it, a new run waits for Play.
  vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });
  return () => vi.unstubAllGlobals();
});

const Summary = () => useSummary();

function visit(id = 'main-job', stored = new Map(), options = {}) {
  const cluster = liveCluster(three, undefined, options);
  const page = createPage(cluster.player, { read: (key) => stored.get(key) ?? null, write: stored.set.bind(stored) });
  const workshop = { registry, clock: cluster.clock };
  cluster.get().know(registry);
  playAlone(page, id, workshop);
  const choose = (id) => openLink(page, { kind: 'run', id }, workshop);
  return { ...cluster, page, choose, isQuick: () => playsQuickly(cluster.get()) };
}

describe('the run of a tab', () => {
  it.each(tabRuns)('is quick, also after Start over, and leaves time to read: %s', async (id) => {
    const cluster = visit(id);
    for (const language of ['en', 'zh-CN']) {
      cluster.page.getState().setLanguage(language);
      expect(cluster.isQuick()).toBe(true);
      cluster.get().play();
      const headlines = await watchHeadlines(cluster);
      expect(headlines.length).toBeGreaterThan(1);
      expect(tooBrief(headlines)).toEqual([]);
      startOver(cluster.page);
    }
  });

  it.each(tabRuns)('sends a message within half a second, under its opening sentence: %s', (id) => {
    const { get } = visit(id);
    get().play();
    const { telling, reading, keys, opening } = narrationOf(get()).quick();
    const sent = Math.min(
      ...toArray(telling.flights).flatMap(({ sentAt, tokens }) =>
        sentAt >= get().playhead && tokens.length > 0 ? sentAt : [],
      ),
    );
    expect(secondAt(reading, sent) - secondAt(reading, get().playhead)).toBeLessThan(0.5);
    expect(keys.findLast(({ at }) => at <= sent).step).toBeLessThanOrEqual(opening.step);
  });

  const latestInvitation = { 'main-job': 9, 'raft-healthy': 9 };
  const sized = { 'main-job': 3, 'raft-healthy': 9, 'paxos-one-value': 5, 's-2pc-1': 9 };
  it.each([
    ...protocolTabs.flatMap(({ healthyRun }) => [
      [healthyRun, 'en', 0],
      [healthyRun, 'zh-CN', 0],
    ]),
    ...Object.entries(sized).map(([id, count]) => [id, 'en', count]),
  ])(
    'tells its request, and then invites one act that is soon over: %s, %s, new size %i',
    async (id, language, count) => {
      const cluster = visit(id);
      const { get, page, watch } = cluster;
      page.getState().setLanguage(language);
      if (count > 0) resize(page, { count });
      get().play();
      const t = createTranslator(language);
      const headline = (state) => t(headlineScene(state).claim.says).toLowerCase();
      const isInviting = (state) => /your turn|轮到你了/.test(headline(state));
      const filled = new Set();
      const opening = await watch(30, (state) => {
        if (state.isPlaying) filled.add(mainButton(state));
        return isInviting(state);
      });
      expect(opening).toBeLessThan(count > 0 ? 22 : (latestInvitation[id] ?? 22));
      expect([get().isPlaying, ...filled]).toEqual([false, null]);
      const button = buttonsOf(get()).find((each) => each.id === mainButton(get()));
      expect(headline(get())).toContain(t(button.name).toLowerCase());
      expect(markupIn(page, <Summary />)).toBe('');
      pressButton(get(), button.id);
      expect(await watch(30, (state) => !state.isPlaying || isInviting(state))).toBeLessThan(20);
      expect(isInviting(get())).toBe(false);
    },
  );

  it('gives each phase of Paxos its two lines, and then lets a rival propose', async () => {
    const cluster = visit('paxos-one-value');
    cluster.get().play();
    const opening = await watchHeadlines(cluster);
    expect(opening.map(({ kind }) => kind).slice(0, -1)).toEqual(['opening', 'prepares', 'proposes', 'chosen']);
    expect(opening.filter(({ hasReason }) => !hasReason)).toEqual([]);
    expect(opening.at(-1).text).toBe('Your turn: let P2 propose y.');
    pressButton(cluster.get(), 'write');
    const act = await watchHeadlines(cluster);
    expect(act.map(({ text }) => text)).toContain('A promise reports x, so P2 must propose x, not y.');
    expect(act.slice(0, -1).filter(({ hasReason }) => hasReason)).toEqual([]);
  });

  it.each(['grid', 'flexible'])('calls no %s quorum a majority', async (quorums) => {
    const cluster = visit('paxos-one-value');
    cluster
      .get()
      .open(
        sourceOf(
          resizedId,
          `---\n{protocol: paxos, acceptors: 4, proposers: 2, quorums: ${quorums}}\n---\nrun settled\nP1 propose x\nrun settled\n`,
        ),
      );
    cluster.get().play();
    const said = (await watchHeadlines(cluster)).map(({ text }) => text);
    expect(said.slice(-2)).toEqual(['x is chosen.', 'Your turn: let P2 propose y.']);
  });

  it.each(protocolTabs.map(({ healthyRun }) => healthyRun))('lets nobody wait for its opening: %s', async (id) => {
    const { get, page, watch } = visit(id);
    const isOpening = (state) => ['withOpeningLines', 'invitationScene'].includes(headlineScene(state).writtenBy);
    get().play();
    await watch(0.5);
    expect(pressButton(get(), 'kill')).toBe(true);
    expect(await watch(20, isOpening)).toBe(20);
    startOver(page);
    get().toEnd();
    expect(headlineScene(get()).writtenBy).toBe('invitationScene');
  });

  it('keeps the summary of a scenario that the user has chosen, instead of an invitation', () => {
    const { get, page, choose } = visit();
    choose('s-2pc-1');
    get().toEnd();
    expect(headlineScene(get()).invitation).toBeUndefined();
    expect(markupIn(page, <Summary />)).toContain('In phase 1');
  });

  it.each([
    ['s-2pc-1', 'Your turn: kill C mid-transfer.'],
    ['presumed-abort', 'This abort took 8 messages: 3N − 1.'],
  ])('rests on its invitation, unless its script has more to say: %s', (id, text) => {
    const { get } = visit(id);
    get().toEnd();
    expect(createTranslator('en')(headlineScene(get()).claim.says)).toBe(text);
  });

  it('begins with the sentence of the first picture, which is paused', () => {
    const { get } = visit();
    get().play();
    expect([get().isPlaying, headlineScene(get()).claim]).toEqual([true, currentScene(get()).claim]);
  });

  it('suggests and answers a question about its headline', async () => {
    const { get, player, watch } = visit();
    get().toEnd();
    get().command('crash leader');
    await watch(30, (state) => headlineScene(state).claim.next !== currentScene(state).claim.next);
    const { claim } = headlineScene(get());
    expect(nextQuestion(get())).toBe(claim.next);
    ask(player, openQuestion);
    expect(headlineScene(get()).claim.next).not.toBe(claim.next);
    expect(askedClaim()).toBe(claim);
    stopAsking();
  });
});

describe('a chosen run', () => {
  it.each(['fle-3', 'main-job'])('is explained while it has no act of the user: %s', (id) => {
    const { get, page, choose, isQuick, clock } = visit();
    const { where } = page.getState();
    const moves = [
      [() => choose(id), false],
      [() => get().command('isolate S1'), true],
      [() => get().undo(), false],
      [() => get().redo(), true],
      [() => startOver(page), false],
      [() => returnToRun(page, where, clock), true],
      [() => choose(id), false],
      [() => get().setExplaining(false), true],
      [() => choose(id), false],
    ];
    for (const [move, isWanted] of moves) {
      move();
      expect(isQuick(), String(move)).toBe(isWanted);
    }
  });

  it.each([
    ['main-job', '', true],
    ['fle-3', '', false],
    ['fle-3', 'crash leader', true],
  ])('has its pace in a link: %s %s', (id, command, isWanted) => {
    const [sender, receiver] = [visit(id), visit()];
    sender.get().toEnd();
    sender.get().command(command);
    const { run, view } = reopen(savedRunOf(sender.get(), registry), registry);
    receiver.get().show(run, view);
    expect(receiver.isQuick()).toBe(isWanted);
  });
});

it('an own cluster is quick, but no counterexample, talk or lesson is', () => {
  const { get, isQuick } = visit();
  get().open(sourceOf(ownId, three));
  expect(isQuick()).toBe(true);
  get().open(sourceOf(foundId, three));
  get().toEnd();
  expect([get().command('crash leader'), isQuick()]).toEqual([true, false]);
  for (const options of [{ isTalk: true }, { isLive: false }])
    expect(visit('main-job', new Map(), options).isQuick()).toBe(false);
});

it.each([
  ['a talk', { isTalk: true }, 'off'],
  ['a lesson or an embed', { isLive: false }, 'off'],
  ['"Explain every step"', {}, 'on'],
])('in %s, an election has the clock of exports, and its messages follow that clock', (_, options, explain) => {
  const { get } = visit('main-job', new Map([['explain', explain]]), options);
  get().toEnd();
  get().command('crash leader');
  get().pause();
  expect(playedRun(get())).toBe(toldRun(get()));
  expect(createClockSelector()(get())).toBe(runClock);
});

it('the next visit remembers "Explain every step"', () => {
  const stored = new Map();
  visit('main-job', stored).get().setExplaining(true);
  const { get, isQuick } = visit('main-job', stored);
  expect([get().command('crash leader'), isQuick()]).toEqual([true, false]);
  get().setExplaining(false);
  expect(visit('main-job', stored).isQuick()).toBe(true);
});

it('the control of the speed shows the pace that holds', () => {
  const { get, page, choose, leave } = visit();
  const shown = () => /selected="">(.*?)</.exec(markupIn(page, <Speed />))[1];
  expect(shown()).toBe('1×');
  choose('fle-3');
  expect(shown()).toBe('Explain every step');
  get().setSpeed(2);
  expect(shown()).toBe('Explain 2×');
  leave();
  expect(markupIn(page, <Speed />)).not.toContain('Explain');
});
