import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { ProcessId } from '../../../engine/kernel/ids';
import { isRunning, positionOf, processOf } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import type { PlayerState } from '../contract';

type Looked = Pick<PlayerState, 'branches' | 'branch' | 'step' | 'entry' | 'selection' | 'clientServer'>;

/** The process that the crash key kills: the selected one, or else the leader. */
export function processToCrash(state: Looked): ProcessId | null {
  const world = worldAtPlayhead(state);
  return selectedProcess(state) ?? state.entry.story.buttons?.leader(world) ?? leader(state.entry, world);
}

/** The process that the restart key starts: the selected one if it is down, or else the first that is down. */
export function processToRestart(state: Looked): ProcessId | null {
  const world = worldAtPlayhead(state);
  const selected = selectedProcess(state);
  if (selected !== null && !isRunning(processOf(world, selected))) return selected;
  return world.processes.find((process) => !isRunning(process))?.id ?? selected;
}

/** The process that has the protocol's first role, such as the leader or the coordinator. */
export const leader = ({ dialect }: ProtocolEntry, world: AnyWorld): ProcessId | null =>
  Object.values(dialect.roles)[0]?.(world) ?? null;

/** Whether a process is on the smaller side of a cut: it cannot talk with most of the others. */
export function isCutOff(world: AnyWorld, process: ProcessId): boolean {
  const own = positionOf(world, process);
  const others = world.processes.length - 1;
  const unreachable = world.links.filter((links, i) => links[own]?.cut || world.links[own]?.[i]?.cut).length;
  return unreachable > others / 2;
}

/** The command behind "Write": a request to the selected process, or else to the client's server. */
export function writeCommand(state: Looked): string | null {
  const [{ story }, world, selected] = [state.entry, worldAtPlayhead(state), selectedProcess(state)];
  const target = selected ?? chosenServer(state, world);
  const usual = target === null ? story.buttons?.request(world) : null;
  return usual?.type === 'possible' ? usual.command : story.write(world, target);
}

/** The user's choice of the client's server. Undo can lead to a run in which it means nothing. */
export const chosenServer = ({ clientServer, entry }: Looked, world: AnyWorld): ProcessId | null =>
  clientServer !== null && entry.story.buttons?.read && processOf(world, clientServer) ? clientServer : null;

/** The process that the views follow. Outside the Workbench, it is not one that the user has selected only to act on it. */
export const watchedProcess = (state: PlayerState): ProcessId | null =>
  state.selection === state.actedOn && !state.isWorkbench ? null : selectedProcess(state);

const selectedProcess = ({ selection }: Looked): ProcessId | null =>
  selection?.type === 'process' ? selection.id : null;
