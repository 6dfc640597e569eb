import { entries } from '../../src/cli/entries';
import { commandText } from '../../src/engine/runs/command-text';
import { currentTrace } from '../../src/engine/runs/selectors';
import { type ButtonId, buttonsOf } from '../../src/state/player/acts/buttons';
import type { PlayerState, PlayerStore } from '../../src/state/player/contract';
import { createPlayer } from '../../src/state/player/create-player';
import { keepAlive } from '../../src/state/player/playback/keep-alive';
import type { Clock } from '../../src/state/player/playback/playback';
import { stillClock } from '../../src/state/player/player-fixture';
import { sourceOf } from '../../src/state/player/source-fixture';

/** A player as under Play, at the end of these commands. Semicolons separate the lines. */
export function clusterOf(setup: string, commands = '', clock: Clock = stillClock()): PlayerStore {
  const text = `---\n${setup}\n---\nrun settled\n${commands}\n`.replaceAll('; ', '\n');
  const player = createPlayer({ entries, scenarios: [sourceOf('cluster', text)] }, clock, { isWorkbench: false });
  const { problem, seekStep, scriptEnd } = player.getState();
  if (problem !== null) throw new Error(JSON.stringify(problem));
  keepAlive(player, { isLive: true });
  seekStep(scriptEnd);
  return player;
}

/** The commands of a button, or the last part of the id of its reason. */
export function effectOf(state: PlayerState, id: ButtonId): string | undefined {
  const effect = buttonsOf(state).find((button) => button.id === id)?.effect;
  if (effect?.type === 'acts')
    return effect.acts.map((act) => commandText(act, currentTrace(state), state.entry)).join('; ');
  if (effect?.type === 'disabled') return effect.reason.id.split('.').at(-1);
  return effect?.type === 'command' ? effect.command : effect?.type;
}
