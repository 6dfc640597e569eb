import { ownValue } from '../../../../engine/kernel/own-value';
import { currentTrace, worldAtPlayhead } from '../../../../engine/runs/selectors';
import { readCommand } from '../../../../engine/scenario/script';
import type { Player } from '../../../../state/player/contract';

/** Runs a command at once. A line that may be the call of a client, such as `ls /`, can need a download. Gives whether it was possible. */
export function enterLine(state: Player, text: string): boolean | Promise<boolean> {
  const { entry } = state;
  const line = text.trim();
  if (entry.clients === undefined) return state.command(line);
  const world = worldAtPlayhead(state);
  const [first = '', , third = ''] = line.toLowerCase().split(/\s+/);
  const server =
    world.setup.processes.find(({ name, kind }) => kind !== 'client' && name.toLowerCase() === first)?.id ??
    [ownValue(entry.dialect.roles, first)?.(world) ?? []].flat()[0];
  const read = readCommand(line, entry, currentTrace(state));
  // A server would take an option for a path.
  if (server !== undefined && (!read.ok || /^--?[a-z]/.test(third)))
    return state.callClient({ line, call: line.slice(first.length).trim(), server });
  const isUnknown = !read.ok && read.problem.column === 1;
  return isUnknown ? state.callClient({ line, call: line, server: null }) : state.command(line);
}
