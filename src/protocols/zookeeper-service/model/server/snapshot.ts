import { mapEntries, mapSet } from '../../../../engine/kernel/persistent-map';
import { type DataTree, findNode, replaceNode } from '../../../zookeeper/model/data/data-tree';
import { snapshotNow } from '../../../zookeeper/model/data/database';
import { childPath, parentPath, znodeName } from '../../../zookeeper/model/data/znode-path';
import { persist, type Turn } from '../../../zookeeper/model/turn';
import { shortZxid } from '../../../zookeeper/model/zxid';
import { obeys } from '../rules';
import { because, reach, serve, servingOf, startTimer } from './turn';

/** A snapshot is written in about this many parts, with a pause in milliseconds before each. */
const [parts, pause] = [4, 10];

/**
 * Begins a snapshot without stopping the writes (FileTxnSnapLog.save). So it can contain a state that the tree never had. That is safe,
 * because its name is the zxid at its start, and a server can apply each later transaction a second time.
 */
export function beginSnapshot(turn: Turn): void {
  const { mode, snapshot } = servingOf(turn.context);
  if (mode !== 'readWrite' || snapshot !== null) return;
  serve(turn, { snapshot: { ...snapshotNow(turn.context), toVisit: ['/'] } });
  startTimer(turn, 'snapshot', pause);
}

/** Writes the next znodes as they are now, depth first (DataTree.serializeNode). */
export function continueSnapshot(turn: Turn): void {
  const { tree: live, lastProcessed, applied } = turn.context;
  const { snapshot } = servingOf(turn.context);
  if (snapshot === null) return;
  const toVisit = [...snapshot.toVisit];
  let { tree } = snapshot;
  for (let left = Math.ceil(live.count / parts); left > 0 && toVisit.length > 0; left--) {
    const path = toVisit.pop() ?? '/';
    const node = findNode(live, path);
    if (node === null) continue;
    tree = withCopy(tree, path, { ...node, children: null });
    for (const [name] of [...mapEntries(node.children)].reverse()) toVisit.push(childPath(path, name));
  }
  serve(turn, { snapshot: toVisit.length === 0 ? null : { ...snapshot, tree, toVisit } });
  if (toVisit.length > 0) return startTimer(turn, 'snapshot', pause);
  const { zxid, length } = obeys(turn.context, 'snapshot-names-its-start')
    ? snapshot
    : { zxid: lastProcessed, length: applied };
  const facts = { zxid: shortZxid(zxid), lastZxid: shortZxid(lastProcessed), count: applied - snapshot.length };
  because(turn, 'snapshot-names-its-start', facts);
  reach(turn, 'snapshotTaken', facts);
  persist(turn, { snapshot: { zxid, tree, length } });
}

function withCopy(tree: DataTree, path: string, node: DataTree['root']): DataTree {
  const parent = path === '/' ? null : findNode(tree, parentPath(path));
  if (parent === null) return { ...tree, root: node, count: 1 };
  const children = mapSet(parent.children, znodeName(path), node);
  return replaceNode(tree, { path: parentPath(path), node: { ...parent, children }, growth: 1 });
}
