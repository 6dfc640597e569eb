// What a newcomer reads on the tabs 2PC, 3PC and Saga: the opening, the invitation, and the first act.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { tabRuns } from '../../src/app/protocol-tabs';
import { entries } from '../../src/cli/entries';
import { shippedScenarios } from '../../src/cli/shipped';
import { createTranslator } from '../../src/engine/i18n/translator';
import { secondsToRead } from '../../src/engine/narration/reading-time';
import { clusterOf, resizedCluster } from '../../src/engine/runs/resized-cluster';
import { currentTrace, worldAtPlayhead } from '../../src/engine/runs/selectors';
import { mainButton, suggestion } from '../../src/state/page/suggestion';
import { pressButton } from '../../src/state/player/acts/buttons';
import { createPlayer } from '../../src/state/player/create-player';
import { keepAlive } from '../../src/state/player/playback/keep-alive';
import { stillClock } from '../../src/state/player/player-fixture';
import { atViewPosition } from '../../src/state/player/position';
import { sourceOf } from '../../src/state/player/source-fixture';
import { beginStory } from '../../src/state/player/story/beginning';
import { headlineScene } from '../../src/state/player/story/played-run';
import { effectOf } from './cluster';

const [twoPhase, threePhase, skeen, saga] = ['s-2pc-1', 's-3pc-2-phases', 'skeen-healthy', 'saga-completes'];
const shipped = (id) => sourceOf(id, readFileSync(shippedScenarios().find((each) => each.id === id).path, 'utf8'));
const frameMs = 100;

function visit(id, change = null, language = 'en') {
  const source = change === null ? shipped(id) : resizedCluster(clusterOf(shipped(id), entries), change);
  const [clock, t] = [stillClock(), createTranslator(language)];
  const player = createPlayer({ entries, scenarios: [source], tabRuns }, clock, { isWorkbench: false });
  player.setState({ language });
  keepAlive(player, { isLive: true });
  beginStory(player);
  player.getState().play();
  const get = () => atViewPosition(player.getState());
  let wallMs = 0;
  /** Plays until the story rests, or until a headline matches. Returns each pair of lines with its time and its worlds. */
  const watch = async (until = null) => {
    const said = [];
    do {
      wallMs += frameMs;
      clock.frame(wallMs);
      await Promise.resolve();
      const scene = headlineScene(get());
      const lines = [scene.claim.says, scene.claim.because ?? []].flat().map((each) => t(each));
      const text = lines.join(' | ');
      if (said.at(-1)?.text !== text)
        said.push({ text, lines, toRead: secondsToRead(scene, t), seconds: 0, worlds: [] });
      said.at(-1).seconds += frameMs / 1000;
      said.at(-1).worlds.push(worldAtPlayhead(get()));
    } while (get().isPlaying && !until?.test(said.at(-1).text));
    return said;
  };
  const pressFilled = () => pressButton(player.getState(), mainButton(get()));
  const asks = () => suggestion(get()) && t(suggestion(get()).asks ?? suggestion(get()).asked);
  return { player, get, watch, pressFilled, asks };
}

const textsOf = (said) => said.map(({ text }) => text);
const secondsOf = (said) => said.reduce((sum, { seconds }) => sum + seconds, 0);

const isLocked = (process) => process.state?.context.lock != null;
const hasLogged = (type) => (process) => process.disk.stable.log.some((record) => record.type === type);

describe.each(['en', 'zh-CN'])('in %s', (language) => {
  it.each([
    [twoPhase, 5, 'kill'],
    [threePhase, 6, 'kill'],
    [skeen, 6, 'kill'],
    [saga, 5, 'write'],
  ])('%s gives each sentence time to be read, and then invites', async (id, count, button) => {
    const { get, watch, pressFilled } = visit(id, null, language);
    const said = await watch();
    expect(said).toHaveLength(count);
    expect(said.filter(({ text }) => /Your turn|轮到你了/.test(text))).toEqual(said.slice(-1));
    expect(textsOf(said.slice(0, -1).filter(({ seconds, toRead }) => seconds + 0.15 < toRead))).toEqual([]);
    expect(secondsOf(said)).toBeLessThan(22);
    expect(mainButton(get())).toBe(button);
    expect(pressFilled()).toBe(true);
    const act = await watch();
    expect(secondsOf(act)).toBeLessThan(20);
    const [headline, line] = language === 'en' ? [56, 85] : [22, 40];
    const isTooLong = ({ lines: [says, because = ''] }) => says.length > headline || because.length > line;
    expect(textsOf([...said, act.at(-1)].filter(isTooLong))).toEqual([]);
  });
});

/** What must hold in every frame that shows these words. */
const truths = [
  [/Nothing is locked yet/, (processes) => !processes.some(isLocked)],
  [/each locks its row, and votes/, (processes) => processes.some(isLocked)],
  [/decision is on its disk|tells all to commit/, ([coordinator]) => hasLogged('commit')(coordinator)],
  [/Nobody commits yet/, (processes) => !processes.some(hasLogged('commit'))],
  [/Each has confirmed/, ([, ...participants]) => participants.every(hasLogged('redo'))],
  [
    /see 3 in stock.*nothing is paid/,
    ([, stock, account]) => stock.disk.stable.free === 3 && account.disk.stable.free === 100,
  ],
  [/has only 40/, ([, , account]) => account.disk.stable.free === 40],
];
const falseIn = (said) =>
  textsOf(
    said.filter(({ text, worlds }) =>
      truths.some(([words, holds]) => words.test(text) && !worlds.every(({ processes }) => holds(processes))),
    ),
  );

it.each([
  [twoPhase, null, /must not abort on its own.*on its disk before anybody hears/],
  [twoPhase, { count: 7 }, /^Seven participants.*Phase 1.*Phase 2.*Your turn/],
  [twoPhase, { network: { disk: [8, 12] } }, /Phase 1.*Phase 2.*Your turn/],
  ['presumed-commit', null, /Phase 2.*needs no ACK/],
  [threePhase, null, /adds a phase.*times out now, it aborts.*times out after that, it commits.*Phase 3/],
  [threePhase, { count: 1 }, /^One participant.*Can the participant finish/],
  [threePhase, { network: { latency: [300, 300] } }, /^(?!.*(Phase [23]|Your turn)).*have aborted/],
  [skeen, null, /^(?!.*times out).*each locks its row.*new coordinator/],
  [saga, null, /No lock spans.*commits at once.*Order 1 is completed.*order two more/],
  [saga, { network: { latency: [300, 300] } }, /^(?!.*Your turn).*cancels order 1/],
  ['tcc-confirms', null, /^(?!.*(saga|Step)).*kill O mid-order/],
])('the opening of %s with %j says only what its picture shows', async (id, change, expected) => {
  const said = await visit(id, change).watch();
  expect(textsOf(said).join(' ')).toMatch(expected);
  expect(falseIn(said)).toEqual([]);
});

it.each([
  [twoPhase, /Phase 1/, 'split'],
  [threePhase, /Phase 2/, 'split'],
  [threePhase, /Phase 1/, 'kill'],
  [saga, /Step 1/, 'write'],
  [saga, /is completed/, 'kill'],
])('an act in %s during %s ends the opening', async (id, phase, button) => {
  const { player, watch } = visit(id);
  await watch(phase);
  expect(pressButton(player.getState(), button)).toBe(true);
  expect(textsOf(await watch()).filter((text) => /^(Phase|Step) \d|Your turn/.test(text))).toEqual([]);
});

it('3PC aborts at the crash at which 2PC blocks, and then asks for the crash that breaks it', async () => {
  const [two, three] = [visit(twoPhase), visit(threePhase)];
  const ends = [];
  for (const { watch, pressFilled } of [two, three]) {
    await watch();
    pressFilled();
    ends.push((await watch()).at(-1));
  }
  const blocked = [two.get(), three.get()].map(
    (state) => state.entry.dialect.facts(currentTrace(state)).processes.filter((each) => each.blocked).length,
  );
  expect(blocked).toEqual([3, 0]);
  expect(ends[1].text).toMatch(
    /^All three have aborted\. \| Each timed out\. 2PC would block, but timeouts can disagree/,
  );
  expect(three.asks()).toBe('What if only one has PreCommit?');
  await three.player.getState().playPoint(suggestion(three.get()).point);
  expect((await three.watch()).at(-1).text).toMatch(/^P1 commits, but P2 and P3 abort/);
  expect(suggestion(three.get())?.point).toBeUndefined();
});

it('only the invited Order asks for two items, which end in a compensation and a question about O', async () => {
  const { player, get, watch, pressFilled, asks } = visit(saga);
  await watch(/is completed/);
  expect(effectOf(get(), 'write')).toBe('O order 1');
  await watch();
  expect(effectOf(get(), 'write')).toBe('O order 2');
  pressFilled();
  expect((await watch()).at(-1).text).toMatch(/^Order 2 is cancelled.*a new transaction compensated the first step/);
  expect(effectOf(get(), 'write')).toBe('O order 1');
  expect(asks()).toBe('What if O dies halfway?');
  await player.getState().playPoint(suggestion(get()).point);
  expect(textsOf(await watch())).toContain('O dies. The stock is taken, but not paid for.');
  expect(asks()).toBe('What does O do when it returns?');
});
