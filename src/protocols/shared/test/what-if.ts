import { shippedScenarios } from '../../../cli/shipped';
import { type Claim, isWhatIf } from '../../../engine/contract/story';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { isRunning, nameIn, type World } from '../../../engine/kernel/world';

const shipped = shippedScenarios();

/** The commands that a claim offers, but that the user cannot carry out now. */
export const impossibleIn = <P extends ProtocolTypes>(world: World<P>, { next }: Claim): readonly string[] =>
  next !== null && isWhatIf(next) ? next.commands.filter((command) => !isPossible(world, command)) : [];

function isPossible<P extends ProtocolTypes>(world: World<P>, command: string): boolean {
  const [verb, name] = command.split(' ');
  const process = world.processes.find(({ id }) => nameIn(world, id) === name);
  if (verb === 'open') return shipped.some(({ id }) => id === name);
  if (verb === 'crash' || verb === 'die') return isRunning(process);
  // An earlier command starts the process if it is down.
  if (verb === 'timer' || verb === 'isolate') return process !== undefined;
  if (verb === 'start') return process !== undefined && !isRunning(process);
  if (verb === 'pause') return process?.status === 'up';
  // A command before it can start the process.
  if (verb === 'timer') return process !== undefined;
  if (verb === 'resume') return process?.status === 'paused';
  return verb === 'heal'
    ? world.links.some((row) => row.some(({ cut }) => cut))
    : world.processes.some(({ id }) => nameIn(world, id) === verb);
}
