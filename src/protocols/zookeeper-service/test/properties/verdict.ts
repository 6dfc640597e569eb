import { mapEntries, mapGet } from '../../../../engine/kernel/persistent-map';
import { at, slice, toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { mend, run, tryAct } from '../../../shared/test/chaos';
import { findNode } from '../../../zookeeper/model/data/data-tree';
import { meetsKnownBug, violationsIn } from '../../../zookeeper/test/properties/verdict';
import { isSettled } from '../../explain/dialect/settled';
import { verdictOn } from '../../explain/history/consistency';
import { operationsIn } from '../../explain/history/operations';
import { tellerIn } from '../../explain/overview';
import { type ClientContext, hasEnded, isConnected } from '../../model/client/state';
import { watchedPaths } from '../../model/client/watches';
import { servingOf } from '../../model/server/turn';
import { clientOf, clientsIn, serverOf } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { mortals } from '../../model/tree/walk';
import type { Run } from './chaos';
import { asking } from './possible-acts';

/** The problems of a run as sentences, and the run with its recovery. */
export interface Verdict {
  readonly problems: readonly string[];
  readonly trace: Run;
}

/** No invariant may break. After all faults are repaired, a client must be able to write, and nobody may wait in vain. */
export function judge(shaken: Run): Verdict {
  const [trace, stuck] = recovered(mend(shaken));
  const broken = violationsIn(trace);
  if (broken.length > 0) return { problems: broken, trace };
  const problems = stuck === null ? brokenPromises(trace) : [stuck];
  return { problems: problems.length > 0 && meetsKnownBug(trace) ? [] : problems, trace };
}

/** The limit of a recovery, and the pause between two looks at it, in milliseconds. An election can wait a minute between its attempts. */
const [patience, pause] = [150_000, 250];

function recovered(mended: Run): readonly [Run, stuck: string | null] {
  const id = clientsIn(mended.head.world)[0]?.id;
  if (id === undefined) throw new Error('a random setup has clients');
  let trace = mended;
  let attempt: number | null = null;
  let isWritten = false;
  const start = mended.head.world.now / 1000;
  for (let now = start + pause; now <= start + patience; now += pause) {
    const { requests } = trace.head.world;
    const client = clientOf(processOf(trace.head.world, id));
    const outcome = attempt === null ? undefined : at(requests, attempt)?.outcome;
    isWritten ||= outcome?.type === 'answered' && outcome.result.error === null;
    if (isWritten && isSettled(trace)) return [trace, null];
    if (!isWritten && outcome !== null && client !== null && (hasEnded(client) || isConnected(client))) {
      attempt = hasEnded(client) ? null : requests.length;
      trace = tryAct(trace, asking(id, hasEnded(client) ? 'connect' : 'create -s /last- x'));
    }
    trace = run(trace, now - trace.head.world.now / 1000);
  }
  return [trace, isWritten ? 'the run never settles' : 'no write succeeds'];
}

function brokenPromises(trace: Run): readonly string[] {
  const { world } = trace.head;
  const teller = tellerIn(world);
  if (teller === null) return ['nobody serves'];
  const clients = clientsIn(world).flatMap((process) => clientOf(process) ?? []);
  const open = toArray(world.requests).filter(({ outcome }) => outcome === null);
  const orphans = mortals(teller.tree.root).filter(
    ({ node }) => node.ephemeralOwner !== 0 && !clients.some(({ session }) => session === node.ephemeralOwner),
  );
  const sessions = [...mapEntries(teller.tree.sessions)].map(([session]) => session);
  // A read-only server shows its whole log, which the next leader can cut.
  const isOrdered =
    [...slice(trace.milestones)].some(({ milestone }) => milestone === 'readOnly') ||
    verdictOn(operationsIn(trace)) !== 'neither';
  return [
    ...open.map(({ target }) => `a request to ${nameIn(world, target)} never ends`),
    ...orphans.map(() => 'an ephemeral znode outlives its client'),
    ...sessions.flatMap((id) => (clients.some(({ session }) => session === id) ? [] : 'a session outlives its client')),
    ...clients.filter(isConnected).flatMap((client) => waitsInVain(world, client)),
    ...(isOrdered ? [] : ['no order explains the history']),
  ];
}

/** The server must have every watch of its client, and nothing that would have fired it may have happened. */
function waitsInVain(world: World<Service>, client: ClientContext): readonly string[] {
  const server = client.server === null ? null : serverOf(processOf(world, client.server));
  if (server === null) return ['a client is connected to no server'];
  const { watches } = servingOf(server);
  const lost = (['data', 'exists', 'children'] as const).flatMap((kind) =>
    watchedPaths(client, kind).flatMap((path) => {
      const [node, since = 0] = [findNode(server.tree, path), mapGet(client.watches[kind], path)];
      const there = mapGet(watches[kind === 'children' ? kind : 'data'], path) ?? [];
      const mode = there.find(({ link }) => link === String(client.connection))?.mode;
      // A client gets no event without the permission to read. In ZooKeeper 3.8.0, a recursive watch replaces a child watch.
      if (path.endsWith('/secret') || (kind === 'children' && mapGet(client.watches.recursive, path) !== undefined))
        return [];
      const isUnchanged =
        kind === 'exists' ? node === null : node !== null && node[kind === 'data' ? 'mzxid' : 'pzxid'] <= since;
      return mode !== undefined && isUnchanged ? [] : [`a watch of the kind ${kind} never fires`];
    }),
  );
  const waitsFor = client.program?.waitsFor;
  return waitsFor === 'answer' || waitsFor === 'connection' ? [...lost, `a recipe waits for its ${waitsFor}`] : lost;
}
