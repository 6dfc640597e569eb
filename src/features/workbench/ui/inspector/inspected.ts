import type { ProtocolEntry } from '../../../../engine/contract/entry';
import type { Claim } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { isRunning, type Process, processOf } from '../../../../engine/kernel/world';
import type { AnyWorld } from '../../../../engine/runs/any-trace';
import type { Selection } from '../../../../engine/runs/view';
import { leader } from '../../../../state/player/acts/targets';

/**
 * The process that the inspector shows: the selected one, or else the leader. If there is no leader, the first that runs, if possible one
 * that the page talks about.
 */
export function inspectedProcess(
  world: AnyWorld,
  selection: Selection | null,
  entry: ProtocolEntry,
  claim: Claim | undefined,
): Process<ProtocolTypes> | null {
  const id = selectedId(selection) ?? leader(entry, world);
  const chosen = id === null ? undefined : processOf(world, id);
  if (chosen !== undefined) return chosen;
  const running = world.processes.filter(isRunning);
  const named = (claim?.about ?? []).flatMap((about) => (about.type === 'process' ? [about.id] : []));
  return running.find((process) => named.includes(process.id)) ?? running[0] ?? world.processes[0] ?? null;
}

function selectedId(selection: Selection | null): ProcessId | null {
  if (selection?.type === 'process') return selection.id;
  return selection?.type === 'entry' ? selection.process : null;
}
