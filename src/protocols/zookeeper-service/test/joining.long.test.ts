import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { partsOf } from '../../../../scripts/archive/scenarios';
import { sandbox } from '../../../../test/rules/fixture';
import { entries } from '../../../cli/entries';
import { shippedScenarios } from '../../../cli/shipped';
import { provideSandbox } from '../../../engine/kernel/decision';
import { worldAt } from '../../../engine/kernel/run';
import { last, toArray } from '../../../engine/kernel/vector';
import { hasCutLink, sidesOf } from '../../../engine/kernel/world';
import { asBegun, firstCluster } from '../../../engine/runs/before-joins';
import { openScenario } from '../../../engine/runs/opening';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { fingerprint } from '../../../engine/sharing/fingerprint';
import { linkOf } from '../../../engine/sharing/link';
import { openLink } from '../../../engine/sharing/open-link';
import { savedRunOf } from '../../../engine/sharing/save-run';
import { exportedText } from '../../../features/share/ui/export/exported-text';
import { enterLine } from '../../../features/workbench/ui/command-box/enter-line';
import type { Player } from '../../../state/player/contract';
import { createPlayer } from '../../../state/player/create-player';
import { stillClock } from '../../../state/player/player-fixture';
import { toldRun } from '../../../state/player/story/told-run';

type Get = () => Player;

beforeAll(() => provideSandbox(sandbox));

const shipped = (id: string): string => readFileSync(shippedScenarios().find((each) => each.id === id).path, 'utf8');
const registryOf = (text: string) => ({ entries, scenarios: [{ id: 'run', parts: partsOf(text) }] });
const firstRun = shipped('main-job');
const cluster = (setup: string): string => `---\n${setup}\n---\nrun settled\n`;

function atEnd(text = firstRun, { isWorkbench = false, clock = stillClock(), more = {} } = {}): Get {
  const { getState } = createPlayer({ ...registryOf(text), ...more }, clock, { isWorkbench });
  getState().toEnd();
  return getState;
}

/** Watches each line to its end. `+` adds a client. */
async function perform(get: Get, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    expect(line === '+' ? (await get().addClient()).ok : get().command(line), line).toBe(true);
    expect(get().notice?.kind, line).not.toBe('error');
    get().toEnd();
  }
}

const scenesAfter = (get: Get, step: number) =>
  toArray(toldRun(get()).telling.scenes).filter((scene) => scene.step > step);
const kindsAfter = (get: Get, step: number): string[] => scenesAfter(get, step).map(({ claim }) => claim.kind);
const stepsOf = (run): string => fingerprint(currentTrace(run).steps);
const serversOfClients = (get: Get): number[] =>
  worldAtPlayhead(get()).processes.flatMap(({ kind, state }) => (kind === 'client' ? state.context.server : []));

it('a lock goes with its dead owner, and the run is a link and a scenario', async () => {
  const get = atEnd();
  await perform(get, 'crash leader', 'partition S1 / S2 S3 S4 S5', 'S2 create /app x');
  await perform(get, 'expect S3 znode /app "x"', 'expect S1 no znode /app', 'heal', 'expect S1 znode /app "x"');
  await perform(get, '+', 'C1 create -e /lock x', '+', 'C2 get -w /lock', 'expect leader S4', 'expect epoch 2');
  const { step } = get();
  await perform(get, 'crash C1');
  expect(kindsAfter(get, step)).toEqual(['dies', 'sessionExpired', 'sessionClosed', 'notified']);
  const [, , gone, heard] = scenesAfter(get, step).map(({ claim }) => claim.says.values);
  expect(Object.values(gone)).toContain('/lock');
  expect(heard).toMatchObject({ name: 'C2', path: '/lock' });
  const known = registryOf(firstRun);
  const { link } = await linkOf(savedRunOf(get(), known), 'https://example.org/');
  const { run } = await openLink(new URL(link), known);
  expect([stepsOf(run), run.step, run.notes.length]).toEqual([stepsOf(get()), get().step, get().notes.length]);
  const { trace } = openScenario({ id: 'exported', parts: partsOf(exportedText(get())) }, known);
  expect(fingerprint(trace.steps)).toBe(stepsOf(get()));
});

describe('a client that joins', () => {
  it.each(['main-job', 'lock-holder-silent'])('keeps the past of %s, and Undo and Start over remove it', async (id) => {
    const get = atEnd(shipped(id));
    const before = get();
    const past = () => scenesAfter(get, 0).map(({ claim }) => [claim.says, claim.because, claim.chapter]);
    const told = past();
    await perform(get, '+');
    expect([get().title, past().slice(0, told.length)]).toEqual([before.title, told]);
    const begun = asBegun(get());
    expect([begun.entry, begun.scenario, begun.notes]).toEqual([before.entry, before.scenario, before.notes]);
    expect(stepsOf(begun)).toBe(stepsOf(asBegun(before)));
    expect(firstCluster(get()).setup).toEqual(currentTrace(before).setup);
    get().undo();
    expect([get().entry, stepsOf(get())]).toEqual([before.entry, stepsOf(before)]);
  });

  it('stands with a follower of the majority, and heals with it', async () => {
    const get = atEnd();
    await perform(get, 'partition S2 / S1 S3 S4 S5', 'heal S2');
    const { step } = get();
    await perform(get, 'crash leader', 'partition S1 / S2 S3 S4 S5', '+', '+');
    expect(serversOfClients(get)).toEqual([2, 3]);
    expect(sidesOf(worldAtPlayhead(get()))).toEqual([0, 1, 1, 1, 1, 1, 1]);
    expect(hasCutLink(worldAt(currentTrace(get()), step))).toBe(false);
  });

  it('leaves elections their votes, and writes their commits', async () => {
    const get = atEnd();
    await perform(get, '+');
    const { step } = get();
    await perform(get, 'crash leader', 'S2 create /a x');
    const wanted = ['votes', 'best', 'counted', 'elected', 'promised', 'serves', 'proposed', 'committed'];
    expect([...new Set(kindsAfter(get, step))].filter((kind) => wanted.includes(kind))).toEqual(wanted);
    const counted = scenesAfter(get, step).find(({ claim }) => claim.kind === 'counted');
    const world = worldAt(currentTrace(get()), counted.step);
    expect(get().entry.story.tallies(world)).toMatchObject([{ enough: true, of: { values: { name: 'S4' } } }]);
    const { cause } = scenesAfter(get, step).findLast(({ claim }) => claim.kind === 'best').claim;
    expect(cause.lines.at(-1)).toEqual(['S4', '>', 'S3']);
  });

  it('starts at the moment that the live cluster has reached', async () => {
    const clock = stillClock();
    const get = atEnd(firstRun, { clock });
    get().live();
    for (let ms = 0; ms < 8000; ms += 50) clock.frame(ms);
    const shown = Math.floor(get().life.playhead);
    expect(shown).toBeGreaterThan(get().playhead);
    await get().addClient();
    expect([last(currentTrace(get()).interventions).at, get().branches.length]).toEqual([shown, 1]);
  });

  it('starts a branch in the past, where a later client is used again', async () => {
    const get = atEnd();
    const { step } = get();
    await perform(get, 'crash S3', '+');
    get().seekStep(step);
    await perform(get, '+');
    expect([get().branches[1].parent, serversOfClients(get)]).toEqual([{ branch: 0, step }, [1]]);
  });

  it('moves notes and forks past the step that the service adds each minute', async () => {
    const text = `${cluster('servers: 3')}run 61s\nS1 create /a x\nnote "Late."\nrun settled`;
    const get = atEnd(text, { isWorkbench: true });
    const [note] = get().notes;
    get().seekStep(note.step);
    await perform(get, 'crash S2', '+');
    expect([get().notes[0].step, get().branches[1].parent.step]).toEqual([note.step + 1, note.step + 1]);
    const { link } = await linkOf(savedRunOf(get(), registryOf(text)), 'https://example.org/');
    expect(stepsOf((await openLink(new URL(link), registryOf(text))).run)).toBe(stepsOf(get()));
  });

  it('keeps the epoch of a single server, up to the limit', async () => {
    await perform(atEnd(cluster('servers: 1')), '+', 'C1 create /a x', 'expect epoch 1', 'expect request 1 ok');
    const get = atEnd(cluster('servers: 1\nclients: 19'), { isWorkbench: true });
    expect((await get().addClient()).ok).toBe(true);
    expect(await get().addClient()).toMatchObject({ reason: { values: { most: 20 } }, offersCluster: false });
  });

  it.each([
    ['zookeeper.service.join.paper', cluster('servers: 3\nconfig: {variant: paper}')],
    [
      'zookeeper.service.join.code',
      '---\nservers: 3\ncode: {voteBeats: "function voteBeats() { return false; }"}\n---\n',
    ],
    ['zookeeper.service.join.voters', shipped('ops-3-two-quorums')],
    ['zookeeper.service.join.differs', `${cluster('servers: 3')}S1 create -x y\nrun settled`],
    ['refused.noClients', cluster('protocol: raft')],
  ])('is refused with %s', async (id, text) => {
    const get = atEnd(text, { isWorkbench: true });
    const before = get();
    expect(await get().addClient()).toMatchObject({ ok: false, reason: { id }, offersCluster: true });
    expect(get()).toBe(before);
  });

  it('says so if its code does not load', async () => {
    const get = atEnd(firstRun, { more: { load: () => Promise.reject(new Error('offline')) } });
    expect(await get().addClient()).toMatchObject({ reason: { id: 'refused.clientNotLoaded' }, offersCluster: false });
  });
});

describe('the line of the Workbench', () => {
  it('takes zkCli, and shows the answers', async () => {
    const get = atEnd(firstRun, { isWorkbench: true });
    for (const [line, text] of [
      ['create /app hi', 'Created /app'],
      ['get /app', 'hi'],
      ['ls /', '[app, hello, zookeeper]'],
      ['S1 create -e /app/lock x', 'Created /app/lock'],
      ['leader create -e /app/lock', 'Node already exists: /app/lock'],
    ]) {
      expect([await enterLine(get(), line), get().notice.values]).toEqual([true, { text }]);
    }
    expect(serversOfClients(get)).toEqual([1, 5]);
    get().undo();
    expect(serversOfClients(get)).toEqual([1]);
  });

  it.each([
    ['create -q /a', 8],
    ['get', 4],
    ['crsh S1', 1],
    ['S1 crate /a', 4],
  ])('adds no client for the mistake in "%s"', async (line, column) => {
    const get = atEnd(firstRun, { isWorkbench: true });
    expect(await enterLine(get(), line)).toBe(false);
    expect([get().problem.column, get().entry.protocol.id]).toEqual([column, 'zookeeper']);
  });
});
