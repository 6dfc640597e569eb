import type { JoinRefusal } from '../../../engine/contract/joining';
import type { ProcessId } from '../../../engine/kernel/ids';
import { nameIn } from '../../../engine/kernel/world';
import type { Registry } from '../../../engine/runs/registry';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf, lastStep, stepAt } from '../../../engine/runs/timeline';
import { type Host, withClient } from '../../../engine/runs/with-client';
import type { AddedClient, Player } from '../contract';
import type { Store } from '../playback/transport';
import { acted } from './acting';
import { remembering } from './history';
import { notLoaded } from './not-loaded';
import { shownRun } from './shown-run';

const noClients: JoinRefusal = { ok: false, reason: { id: 'refused.noClients', values: {} }, offersCluster: true };

/** Loads the protocol that has clients, and starts one at the moment that the stage shows by then. */
export async function addClient(store: Store, registry: Registry, server: ProcessId | null): Promise<AddedClient> {
  const host = await loadHost(store, registry);
  return 'reason' in host ? host : join(store, host, server);
}

/** The protocol with which the current run can have clients. */
export async function loadHost(store: Store, registry: Registry): Promise<Host | JoinRefusal> {
  const { id } = store.get().scenario;
  const host = await hostFor(store.get(), registry).catch(() => notLoaded);
  if ('reason' in host) return host;
  const { scenario, entry } = store.get();
  // The user can have opened another run during the download.
  const isSameRun = scenario.id === id && entry.clients === host.entry.protocol.id;
  return isSameRun ? host : { ...noClients, offersCluster: false };
}

async function hostFor(
  { entry: { clients }, language, know }: Player,
  registry: Registry,
): Promise<Host | JoinRefusal> {
  if (clients === undefined) return noClients;
  const larger = (await registry.load?.(clients, language)) ?? registry;
  know(larger);
  const entry = larger.entries.find(({ protocol }) => protocol.id === clients);
  return entry?.joining === undefined ? noClients : { entry, joining: await entry.joining() };
}

function join({ get, set }: Store, host: Host, server: ProcessId | null): AddedClient {
  const before = get();
  const joined = withClient(shownRun(before), host, server);
  if (!joined.ok) return joined;
  const { run, client } = joined;
  const trace = currentTrace(run);
  const seen = stepAt(trace, instantOf(currentTrace(before), before.seen));
  const { isDone, changes } = acted({ ...before, ...run, seen, life: null }, [{ type: 'start', process: client }]);
  if (!isDone) return { ok: false, reason: changes.notice ?? noClients.reason, offersCluster: false };
  // A selected message can have another number now.
  set({ ...run, ...changes, ...remembering(before, `start ${nameIn(trace, client)}`), selection: null });
  if (!before.isWorkbench && get().step < lastStep(currentTrace(get()))) get().play();
  return { ok: true, client };
}
