import type { Sentence } from '../../../../engine/kernel/sentence';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { isSessionWrite } from '../../../zookeeper/explain/story/fate';
import { commandOf } from '../../../zookeeper/explain/story/logs';
import type { Transaction } from '../../../zookeeper/model/messages';
import { askerOf, type Service } from '../../model/state';
import { errorIn } from '../../model/tree/prepare';
import { ownerOf, shortPath, withoutZeros } from '../overview';
import { say } from './say';

/** A transaction in a few words, such as "A creates n-1". */
export function txnInShort(world: World<Service>, txn: Transaction): Sentence {
  const { body } = txn;
  const name = whoAsked(world, txn);
  if (name === null) return { id: 'story.plain', values: { text: commandOf(body) } };
  const asker = askerOf(txn);
  const isExpiry = body.type === 'closeSession' && asker?.client == null;
  const done = asker?.call === 'reconfig' ? 'reconfig' : body.type;
  const type = isExpiry ? 'expiry' : errorIn(body) === null ? done : 'error';
  return say(`stage.txn.${type}`, { name, path: 'path' in body ? shortPath(body.path) : '' });
}

/** The same for the view Logs, which also has the whole path, the data and the error. */
export function txnInLog(world: World<Service>, txn: Transaction): Sentence {
  const { body } = txn;
  const name = whoAsked(world, txn);
  if (name === null || isSessionWrite(txn) || askerOf(txn)?.call === 'reconfig') return txnInShort(world, txn);
  return say('stage.txn.by', { name, command: withoutZeros(commandOf(body)) });
}

/** Null for a transaction that was on the disks before the run. */
export function whoAsked(world: World<Service>, txn: Transaction): string | null {
  if (txn.body.type === 'closeSession') return ownerOf(world, txn.body.session);
  const id = askerOf(txn)?.client ?? txn.origin?.server;
  return id === undefined ? null : nameIn(world, id);
}
