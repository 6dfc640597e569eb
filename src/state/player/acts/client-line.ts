import type { Joining } from '../../../engine/contract/joining';
import { rewind } from '../../../engine/kernel/run';
import { nameIn } from '../../../engine/kernel/world';
import type { Registry } from '../../../engine/runs/registry';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { untilAnswered } from '../../../engine/runs/shell-line';
import type { ClientLine } from '../contract';
import type { Store } from '../playback/transport';
import { addClient, loadHost } from './add-client';
import { remembering } from './history';

/** Gives the call to a client, which joins if there is none, and runs to the answer. If it is no call, the line is a usual command. */
export async function callClient(
  store: Store,
  registry: Registry,
  { line, call, server }: ClientLine,
): Promise<boolean> {
  const { get, set } = store;
  const refuse = (changes: Parameters<Store['set']>[0]): false => {
    set({ notice: null, problem: null, ...changes });
    return false;
  };
  const host = await loadHost(store, registry);
  if ('reason' in host)
    return host.offersCluster ? get().command(line) : refuse({ notice: { ...host.reason, kind: 'error' } });
  const before = get();
  const read = host.joining.readCall(call, worldAtPlayhead(before), server);
  if (read === null) return before.command(line);
  if (!read.ok) {
    const { found, expected } = read;
    const place = found === '' ? -1 : line.lastIndexOf(found);
    return refuse({ problem: { place: null, line, column: (place < 0 ? line.length : place) + 1, found, expected } });
  }
  const caller = read.client === null ? await addClient(store, registry, server) : { client: read.client };
  if ('reason' in caller) return refuse({ notice: { ...caller.reason, kind: 'error' } });
  if (!get().command(`${nameIn(currentTrace(get()), caller.client)} ${read.request}`)) return false;
  set(remembering(before, line));
  showAnswer(store, host.joining);
  return true;
}

function showAnswer({ get }: Store, joining: Joining): void {
  const { world } = untilAnswered(rewind(currentTrace(get()), get().step), get().entry).head;
  get().stopAt(world.now);
  const text = joining.lastOutput(world);
  if (text !== '') get().tell({ kind: 'info', id: 'story.plain', values: { text } });
}
