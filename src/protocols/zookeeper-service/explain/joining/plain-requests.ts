import { unreachable } from '../../../../engine/kernel/assert';
import type { ZooKeeperRequest } from '../../../zookeeper/model/state';
import type { Call } from '../../model/calls';
import { dataWords, readCommand } from '../../model/shell/commands';
import type { ServiceRequest } from '../../model/state';

/** A request of ZooKeeper without clients, in the words of zkCli. */
export function wordsOf(request: ZooKeeperRequest): readonly string[] {
  switch (request.type) {
    case 'create':
      return dataWords('create', request.path, request.data);
    case 'setData':
      return dataWords('set', request.path, request.data, versionOption(request.version));
    case 'delete':
      return ['delete', ...versionOption(request.version), request.path];
    case 'createSession':
      return ['connect'];
    case 'getData':
      return ['get', request.path];
    case 'exists':
      return ['stat', request.path];
    case 'getChildren':
      return ['ls', request.path];
    default:
      return unreachable(request);
  }
}

const versionOption = (version: number): readonly string[] => (version === -1 ? [] : ['-v', String(version)]);

/** The way back. Null if ZooKeeper without clients has no such request. */
export function plainRequest({ words }: ServiceRequest): ZooKeeperRequest | null {
  const read = readCommand(words);
  if (!read.ok) return null;
  if (read.value.type === 'connect') return { type: 'createSession' };
  return read.value.type === 'call' ? plainCall(read.value.call) : null;
}

export function plainCall(call: Call): ZooKeeperRequest | null {
  switch (call.type) {
    case 'create':
      return { type: 'create', path: call.path, data: call.data ?? '' };
    case 'setData':
      return { ...call, data: call.data ?? '' };
    case 'delete':
    case 'createSession':
      return call;
    case 'getData':
    case 'exists':
    case 'getChildren':
      return { type: call.type, path: call.path };
    default:
      return null;
  }
}
