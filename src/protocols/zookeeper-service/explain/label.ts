import type { MessageLabel } from '../../../engine/kernel/annotator';
import type { Setup } from '../../../engine/kernel/world';
import { label as ensembleLabel, heartbeat, worded } from '../../zookeeper/explain/label';
import { shortened } from '../../zookeeper/model/data/txn-text';
import type { Transaction } from '../../zookeeper/model/messages';
import type { ZooKeeper } from '../../zookeeper/model/state';
import { shortZxid } from '../../zookeeper/model/zxid';
import type { Answer, Call } from '../model/calls';
import type { Service, ServiceMessage } from '../model/state';
import { answerText, callText } from './call-text';
import { withoutZeros } from './overview';

/** The wording of a message. Sequence numbers lose their zeros, as on the cards. */
export function label(message: ServiceMessage, setup: Setup<Service>): MessageLabel {
  const { type } = message;
  const servers = setup as unknown as Setup<ZooKeeper>;
  switch (type) {
    case 'CONNECT':
      return worded(message.session === null ? 'connect' : 'reconnect', { zxid: shortZxid(message.lastZxid) });
    case 'SESSION':
      if (message.timeout <= 0) return { ...worded('plain', { text: 'Expired' }), isRefusal: true };
      return worded('session', {
        state: message.readOnly ? 'ConnectedReadOnly' : 'SyncConnected',
        timeout: message.timeout,
      });
    case 'CALL':
      return worded('plain', { text: callLabel(message.call) });
    case 'REPLY':
      return replyLabel(message.answer);
    case 'EVENT':
      return worded('value', { type: message.event, value: shortened(withoutZeros(message.path)) });
    case 'REQUEST':
      return worded('value', { type, value: callLabel(message.call) });
    case 'SYNC':
      return worded('plain', { text: type });
    case 'REVALIDATE':
      return { ...worded('revalidate', { isValid: message.isValid }), isRefusal: message.isValid === false };
    case 'COMMITANDACTIVATE':
    case 'INFORMANDACTIVATE':
      return worded('value', { type, value: shortZxid(message.zxid) });
    case 'ISRO':
      // A read-only client asks again and again, until a server can write.
      return { ...worded('value', { type, value: message.answer ?? '?' }), isHeartbeat: message.answer !== 'rw' };
    case 'PING':
      return heartbeat;
    case 'PROPOSAL':
    case 'INFORM':
      return ensembleLabel({ ...message, txn: withShortBody(message.txn) }, servers);
    default:
      return ensembleLabel(message, servers);
  }
}

const withShortPath = <T extends object>(value: T): T =>
  'path' in value && typeof value.path === 'string' ? { ...value, path: withoutZeros(value.path) } : value;

const withShortBody = (txn: Transaction): Transaction => ({ ...txn, body: withShortPath(txn.body) });

function callLabel(call: Call): string {
  if ('parts' in call) return shortened(`multi ${call.parts.map(callLabel).join('; ')}`);
  const text = callText(withShortPath(call));
  return 'version' in call && call.version >= 0 ? `${text} -v ${call.version}` : text;
}

function replyLabel(answer: Answer): MessageLabel {
  const { error, path, data, names, count } = answer;
  if (error !== null) return { ...worded('plain', { text: error }), isRefusal: true };
  if ((path ?? data ?? names ?? count ?? '') === '') return worded('plain', { text: 'OK' });
  const value = answerText(answer);
  return worded('reply', { value: path || names ? withoutZeros(value) : value });
}
