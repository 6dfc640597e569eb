import type { ProcessId } from '../../../engine/kernel/ids';
import { mapEntries, mapGet, mapSet, type PersistentMap } from '../../../engine/kernel/persistent-map';
import type { Auditor, Invariant } from '../../../engine/kernel/protocol';
import type { Report } from '../../../engine/kernel/referee';
import { actorOf, arrivalIn } from '../../../engine/kernel/run';
import type { Step } from '../../../engine/kernel/trace';
import { at, last, push, type Vector, vectorOf } from '../../../engine/kernel/vector';
import { processOf, type World } from '../../../engine/kernel/world';
import { audited, withFacts } from '../../shared/audit';
import { applyTxn, type DataNode, type DataTree, findNode, type TxnBody } from '../../zookeeper/model/data/data-tree';
import { childPath } from '../../zookeeper/model/data/znode-path';
import { auditor as agreement } from '../../zookeeper/model/invariants';
import type { Transaction } from '../../zookeeper/model/messages';
import type { ServerContext, ZooKeeper } from '../../zookeeper/model/state';
import { shortZxid } from '../../zookeeper/model/zxid';
import type { ClientContext } from './client/state';
import { servingOf } from './server/turn';
import { clientOf, clientsIn, serverOf, withoutClients } from './servers-only';
import { askerOf, type Service } from './state';
import { firstTree } from './tree/first-tree';
import { withFirstVersion } from './tree/members';
import { errorIn } from './tree/prepare';
import { ephemeralsOf } from './tree/walk';

/** What ZooKeeper promises its clients. */
const invariants: readonly Invariant[] = [
  { id: 'single-system-image', source: 'Programmer’s Guide, Consistency Guarantees (Single System Image)' },
  { id: 'fifo-order', source: 'Hunt et al. 2010, section 2.3 (FIFO client order)' },
  { id: 'ephemeral-has-session', source: 'Programmer’s Guide, Ephemeral Nodes' },
  { id: 'event-before-data', source: 'Programmer’s Guide, What ZooKeeper Guarantees about Watches' },
  { id: 'versions-grow', source: 'Programmer’s Guide, Time in ZooKeeper' },
  { id: 'equal-trees', source: 'Hunt et al. 2010, section 4.3' },
  { id: 'lock-has-one-holder', source: 'ZooKeeper Recipes, Locks' },
];

interface Ghost {
  readonly broken: readonly string[];
  readonly agreement: unknown;
  /** The tree before the first committed transaction, and after each one. */
  readonly trees: Vector<DataTree>;
  /** The xid of the last committed write of each client in each session. */
  readonly written: PersistentMap<number>;
}

export const auditor: Auditor<Service> = {
  invariants: [...agreement.invariants, ...invariants],
  begin: (world): Ghost => ({
    agreement: agreement.begin(withoutClients(world)),
    trees: vectorOf([firstTree(world.setup.config)]),
    written: null,
    broken: [],
  }),
  observe(known, before, after, step) {
    const ghost = known as Ghost;
    const actor = actorOf(step);
    if (actor === null) return [ghost, []];
    const [then, now] = [processOf(before, actor), processOf(after, actor)];
    const [client, server] = [clientOf(then), serverOf(now)];
    if (client !== null)
      return audited(ghost, (reportAny) => {
        const report = withFacts(reportAny, { client: actor });
        checkReply(client, step, report);
        checkHolders(ghost, after, step, report);
        return ghost;
      });
    if (server === null) return [ghost, []];
    const [inner, broken] = agreement.observe(
      ghost.agreement,
      withoutClients(before),
      withoutClients(after),
      step as unknown as Step<ZooKeeper>,
    );
    const own = inner === ghost.agreement ? ghost : { ...ghost, agreement: inner };
    const [next, found] = audited(own, (report) =>
      checkServer(own, serverOf(then), server, withFacts(report, { sid: actor })),
    );
    return [next, found.length === 0 ? broken : [...broken, ...found]];
  },
};

function checkServer(before: Ghost, was: ServerContext | null, server: ServerContext, report: Report): Ghost {
  let ghost = before;
  for (let i = ghost.trees.length - 1; i < server.committed; i++) {
    const txn = at(server.stable.history, i);
    if (txn !== undefined) ghost = withCommitted(ghost, txn, report);
  }
  // All servers apply transactions with the same function. So a tree can go wrong only while its server loads or receives it.
  const isJoining = servingOf(server).mode === 'readWrite' && (was === null || servingOf(was).mode !== 'readWrite');
  const right = isJoining ? at(ghost.trees, server.applied) : undefined;
  const path = right && firstDifference('/', server.tree.root, withFirstVersion(right, servingOf(server).members).root);
  if (path) report('equal-trees', { path, zxid: shortZxid(server.lastProcessed) });
  return ghost;
}

function firstDifference(path: string, own: DataNode | undefined, right: DataNode | undefined): string | null {
  if (own === right) return null;
  const fields = ({ children: _, ...node }: DataNode): string => JSON.stringify(Object.entries(node).sort());
  if (own === undefined || right === undefined || fields(own) !== fields(right)) return path;
  for (const name of new Set(
    [own, right].flatMap(({ children }) => Array.from(mapEntries(children), ([key]) => key)),
  )) {
    const found = firstDifference(childPath(path, name), mapGet(own.children, name), mapGet(right.children, name));
    if (found !== null) return found;
  }
  return null;
}

function withCommitted(ghost: Ghost, txn: Transaction, report: Report): Ghost {
  const before = last(ghost.trees) as DataTree;
  const tree = applyTxn(before, txn);
  const zxid = shortZxid(txn.zxid);
  checkChange(before, txn, txn.body, (invariant, facts) => report(invariant, { ...facts, zxid }));
  const [orphan] = txn.body.type === 'closeSession' ? ephemeralsOf(tree, txn.body.session) : [];
  if (orphan !== undefined) report('ephemeral-has-session', { path: orphan, zxid });
  const trees = push(ghost.trees, tree);
  const asker = askerOf(txn);
  if (asker?.client == null || asker.call === 'closeSession' || errorIn(txn.body) !== null) return { ...ghost, trees };
  const key = `${asker.client} ${asker.session}`;
  if (asker.xid < (mapGet(ghost.written, key) ?? 0)) report('fifo-order', { client: asker.client, kind: 'write' });
  return { ...ghost, trees, written: mapSet(ghost.written, key, asker.xid) };
}

function checkChange(tree: DataTree, txn: Transaction, body: TxnBody, report: Report): void {
  if (body.type === 'multi') {
    let before = tree;
    for (const part of body.parts) {
      checkChange(before, txn, part, report);
      before = applyTxn(before, { ...txn, body: part });
    }
  }
  const owner = body.type === 'create' ? body.kind?.ephemeralOwner : 0;
  if (body.type === 'create' && owner && mapGet(tree.sessions, owner) === undefined)
    report('ephemeral-has-session', { path: body.path });
  // The configuration always has the version -1.
  if (body.type === 'setData' && body.version >= 0 && body.version <= (findNode(tree, body.path)?.version ?? -1))
    report('versions-grow', { path: body.path, version: body.version });
}

/** `client` is what the client knew before the step. */
function checkReply({ lastZxid, pending, watches }: ClientContext, step: Step<Service>, report: Report): void {
  const reply = arrivalIn(step)?.message;
  const call = reply?.type === 'REPLY' ? pending.find(({ xid }) => xid === reply.xid)?.call : undefined;
  if (reply?.type !== 'REPLY' || call === undefined || call.type === 'auth') return;
  if (reply.zxid < lastZxid) report('single-system-image', { seen: shortZxid(lastZxid), zxid: shortZxid(reply.zxid) });
  if (pending[0]?.xid !== reply.xid) report('fifo-order', { kind: 'read' });
  if (call.type !== 'getData' && call.type !== 'setData') return;
  const [since, { stat }] = [mapGet(watches.data, call.path), reply.answer];
  // A client gets no event about a znode while it may not read it.
  const wasReadable = stat?.aversion === 0 && stat.czxid <= (since ?? 0) && call.type === 'getData';
  if (since !== undefined && wasReadable && stat.mzxid > since) report('event-before-data', { path: call.path });
}

/** A client whose session has ended can still believe that it has the lock. No recipe can prevent that. */
function checkHolders({ trees }: Ghost, world: World<Service>, step: Step<Service>, report: Report): void {
  const { effects } = step;
  const taken = effects.findLast((effect) => effect.type === 'reach' && effect.milestone === 'holds');
  if (taken?.type !== 'reach') return;
  // Below different chroots, one name means different locks.
  const lock = `${world.setup.config.clients.find(({ id }) => id === actorOf(step))?.chroot}${taken.facts.lock}`;
  const holders = clientsIn(world).flatMap((process): readonly { id: ProcessId; isShared: boolean }[] => {
    const { program, session, options } = clientOf(process) ?? {};
    const isAlive = mapGet(last(trees)?.sessions ?? null, session ?? '') !== undefined;
    return isAlive && program?.holds && `${options?.chroot}${program.holds.name}` === lock
      ? [{ id: process.id, isShared: program?.holds?.kind === 'shared' }]
      : [];
  });
  if (holders.length > 1 && holders.some(({ isShared }) => !isShared))
    report('lock-has-one-holder', { lock: taken.facts.lock ?? '', holders: holders.map(({ id }) => id) });
}
