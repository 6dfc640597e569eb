import { mapEntries } from '../../../../engine/kernel/persistent-map';
import { type DataTree, findNode, statOf, utf8Length } from '../../../zookeeper/model/data/data-tree';
import { type Answer, done, type Read } from '../calls';
import { isAllowed, masked, permissions } from './acl';
import type { Checking } from './prepare';
import { statisticsAt } from './quota';
import { ephemeralsOf, subtree } from './walk';

type Reading = Omit<Checking, 'sessionError'>;

/** Answers a read from a tree (FinalRequestProcessor). Children are sorted by name, although ZooKeeper promises no order. */
export function answerTo(reading: Reading, read: Read): Answer {
  const { config, tree, ids, session } = reading;
  if (read.type === 'multiRead') return { ...done, parts: read.parts.map((part) => answerTo(reading, part)) };
  if (!('path' in read))
    return read.type === 'ping'
      ? done
      : { ...done, names: ids.map(({ scheme, id }) => `${scheme}: ${id.split(':')[0]}`) };
  const { type, path } = read;
  if (type === 'getEphemerals')
    return { ...done, names: ephemeralsOf(tree, session).filter((each) => each.startsWith(path)) };
  if (type === 'exists' && path.includes('\0')) return { error: 'BADARGUMENTS' };
  const node = nodeAt(tree, path);
  if (node === null) return { error: 'NONODE' };
  const stat = statOf(node);
  // ZooKeeper 3.8.0 checks no permission here. Later versions do (ZOOKEEPER-2590).
  if (type === 'exists') return { ...done, stat };
  const may = (perms: number): boolean => isAllowed(config, ids, node.acl, perms);
  if (!may(type === 'getACL' ? permissions.r | permissions.a : permissions.r)) return { error: 'NOAUTH' };
  if (type === 'getData') return { error: null, data: node.data, stat };
  if (type === 'getACL') return { ...done, acl: may(permissions.a) ? node.acl : masked(node.acl), stat };
  if (type === 'getChildren') return { ...done, names: Array.from(mapEntries(node.children), ([name]) => name), stat };
  return { ...done, count: subtree(path, node).length - 1 };
}

function nodeAt(tree: DataTree, path: string): ReturnType<typeof findNode> {
  const node = findNode(tree, path);
  const data = node && statisticsAt(tree, path);
  return node === null || data === null ? node : { ...node, data, dataLength: utf8Length(data) };
}
