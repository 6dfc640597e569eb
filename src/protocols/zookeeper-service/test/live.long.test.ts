import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import type { Player } from '../../../state/player/contract';
import { liveCluster } from '../../../state/player/live/live-fixture';
import { clusterStatus, isIdle } from '../../../state/player/playback/cluster-status';
import { isMoving } from '../../../state/player/playback/is-moving';
import { atViewPosition } from '../../../state/player/position';
import { entries } from '../entries';
import { runCommand, skipAnimation } from '../panels/console/run-command';

const clusterWith = (line: string) =>
  liveCluster(
    `---\nclients: {A: {}}\nconfig: {extendedTypesEnabled: on}\n---\nrun settled\n${line}\nrun settled`,
    entries[0],
  );
const hasZnode = (state: Player): boolean =>
  JSON.stringify(worldAtPlayhead(state).processes[0].state.context.tree.root).includes('brief');

it('a time to live ends while the user watches, and the page says that time runs fast', async () => {
  const { get, watch } = clusterWith('A create -t 90000 /brief x');
  const { branches } = get();
  get().play();
  expect([hasZnode(get()), clusterStatus(get())]).toEqual([true, 'rushing']);
  expect(await watch(120, (state) => !hasZnode(state))).toBeLessThan(30);
  await watch(120);
  expect([hasZnode(atViewPosition(get())), isIdle(get())]).toEqual([false, true]);
  expect(get().branches).toBe(branches);
});

it('the session of a dead client expires while the user watches', async () => {
  const { get, watch } = clusterWith('A create -e /brief x');
  get().command('crash A');
  expect(hasZnode(get())).toBe(true);
  expect(await watch(120, (state) => !hasZnode(state))).toBeLessThan(40);
});

it.each(['A create -e /brief x', 'A create -t 864000000 /brief x'])('nothing is in reach after %s', (line) => {
  expect(isIdle(clusterWith(line).get())).toBe(true);
});

it('the cluster goes on after the user skips to the answer of a call', async () => {
  const { get, watch, player } = clusterWith('');
  const outcome = runCommand(player, 'A ls /', createTranslator('en'));
  await watch(0.2);
  skipAnimation(player, outcome);
  await watch(2);
  expect([isMoving(get()), get().life !== null]).toEqual([true, true]);
});
