import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { WhatIf } from '../../../engine/contract/story';
import { last } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { runLine } from '../../../engine/runs/command-line';
import type { PlayerStore } from '../contract';
import { currentScene, toldRun } from '../story/told-run';

/** Plays the run that answers the question. In the Workbench, acts do not start the clock, but a question asks what follows. */
export function tryOut(player: PlayerStore, { commands }: WhatIf): void {
  // The verbs of a selected process would hold the clock.
  if (!player.getState().isWorkbench) player.getState().select(null);
  const { demonstrate, entry } = player.getState();
  const acts = commands.filter((command) => !command.startsWith('run '));
  // As a single command, `run` would skip what the user wants to watch.
  if (acts.length < commands.length) return demonstrate((past) => continued(past, commands, entry), acts.join('; '));
  // Stop at the first command that is refused: the others rely on it.
  const isDone = commands.every((command) => player.getState().command(command));
  const state = player.getState();
  const isTold = currentScene(state) === last(toldRun(state).telling.scenes);
  if (isDone && state.isWorkbench && !isTold) state.play();
}

/** The run after all these commands. Null if one of them fails. */
function continued(past: AnyTrace, commands: readonly string[], entry: ProtocolEntry): AnyTrace | null {
  let reached = { trace: past, clock: past.head.world.now };
  for (const command of commands) {
    const result = runLine(command, entry, reached.trace, reached.clock);
    if (result.type === 'problem') return null;
    reached = result;
  }
  return reached.trace;
}
