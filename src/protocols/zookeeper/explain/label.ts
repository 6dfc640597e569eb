import type { MessageLabel } from '../../../engine/contract/annotator';
import { unreachable } from '../../../engine/kernel/assert';
import type { Facts } from '../../../engine/kernel/protocol';
import { nameIn, type Setup } from '../../../engine/kernel/world';
import { shortened, txnText } from '../model/data/txn-text';
import type { Notification, Transaction, ZooKeeperMessage } from '../model/messages';
import type { ZooKeeper } from '../model/state';
import { epochOf, shortZxid, type Zxid } from '../model/zxid';
import { writeRequest } from './request-text';
import { isTyped } from './typed-entry';

/** The wording of a message between servers, with the values that its receiver decides by. */
export function label(message: ZooKeeperMessage, setup: Setup<ZooKeeper>): MessageLabel {
  const { type } = message;
  const zxid = shortZxid(message.zxid);
  switch (type) {
    case 'NOTIFICATION':
      return voteLabel(message, setup);
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
    case 'LEADERINFO':
      return worded('epoch', { type, epoch: epochOf(message.zxid) });
    case 'ACKEPOCH':
      if (message.currentEpoch < 0) return worded('promisedBefore', { zxid });
      return worded(message.history ? 'history' : 'promise', logEnd(message.currentEpoch, message.zxid));
    case 'DIFF':
    case 'SNAP':
      return worded('upTo', { type, zxid });
    case 'TRUNC':
      return worded('truncate', { zxid });
    case 'PROPOSAL':
    case 'INFORM':
      if (isTyped(message.txn)) return worded('value', { type, value: zxid });
      return worded('write', { type, zxid, write: writeOf(message.txn) });
    case 'NEWLEADER':
    case 'ACK':
    case 'COMMIT':
      return worded('value', { type, value: zxid });
    case 'REQUEST':
      return worded('value', { type, value: shortened(writeRequest(message.request)) });
    case 'UPTODATE':
      return worded('plain', { text: type });
    case 'PING':
      return heartbeat;
    default:
      return unreachable(message);
  }
}

/** The word with which its label begins. The stage shows only this and a mark. */
export const messageName = ({ type }: ZooKeeperMessage): string => (type === 'NOTIFICATION' ? 'vote' : type);

export const worded = (key: string, values: Facts = {}): MessageLabel => ({ id: `zookeeper.label.${key}`, values });

export const heartbeat: MessageLabel = { ...worded('plain', { text: 'PING' }), isHeartbeat: true };

/** The round of a vote stands on the lane of its sender, because only the receiver knows whether it decides. */
function voteLabel(vote: Notification, setup: Setup<ZooKeeper>): MessageLabel {
  const type = messageName(vote);
  if (vote.leader < 0) return worded('noVote', { type });
  const leader = nameIn({ setup }, vote.leader);
  if (vote.state !== 'LOOKING') return worded('settledVote', { type, leader, state: vote.state });
  if (setup.config.variant === 'paper') return worded('value', { type, value: leader });
  return worded('vote', { type, leader, ...logEnd(vote.peerEpoch, vote.zxid) });
}

/** A zxid begins with an epoch. The epoch of its server can change a comparison only if it is another one. */
const logEnd = (epoch: number, zxid: Zxid): Facts => ({
  epoch: epoch === epochOf(zxid) ? null : epoch,
  zxid: shortZxid(zxid),
});

/** The data of a new znode is left out, because its path already tells it from other writes. */
const writeOf = (txn: Transaction): string =>
  shortened(txn.body.type === 'create' ? `create ${txn.body.path}` : txnText(txn));
