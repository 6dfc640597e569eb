import type { PlayerStore } from '../../state/player/contract';
import { partLoader } from './part-loader';
import type { Terminal } from './terminal';

/** The console for the run of this player. Null if its protocol has none. */
export async function loadTerminal(player: PlayerStore): Promise<Terminal | null> {
  const { entry, language } = player.getState();
  return (await partLoader.load('terminal', entry.protocol.id, language))?.terminal ?? null;
}
