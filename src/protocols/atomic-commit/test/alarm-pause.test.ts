import { expect, it } from 'vitest';
import { liveCluster } from '../../../state/player/live/live-fixture';
import { isPausedAtAlarm } from '../../../state/player/playback/cluster-status';
import { entries } from '../entries';

it('a live cluster says that it has paused at a broken property, until it plays again', async () => {
  const setup = '---\nprotocol: three-phase-commit\nconfig: {variant: book}\n---\n';
  const acks = 'run until any sends ACK\n'.repeat(3);
  const entry = entries.find(({ protocol }) => protocol.id === 'three-phase-commit');
  const { get, watch } = liveCluster(`${setup}run settled\nC transfer 10\n${acks}crash C P2\nrun settled\n`, entry);
  expect(isPausedAtAlarm(get())).toBe(false);
  get().command('start P2 C');
  get().play();
  await watch(60, ({ isPlaying }) => !isPlaying);
  expect(isPausedAtAlarm(get())).toBe(true);
  get().play();
  expect(isPausedAtAlarm(get())).toBe(false);
});
