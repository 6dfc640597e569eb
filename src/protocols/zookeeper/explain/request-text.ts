import { unreachable } from '../../../engine/kernel/assert';
import type { ZooKeeperRequest } from '../model/state';

/** The request as a user would type it. */
export function writeRequest(request: ZooKeeperRequest): string {
  switch (request.type) {
    case 'create':
      return `create ${word(request.path)} ${JSON.stringify(request.data)}`;
    case 'setData':
      return `set ${word(request.path)} ${JSON.stringify(request.data)}${version(request.version)}`;
    case 'delete':
      return `delete ${word(request.path)}${version(request.version)}`;
    case 'createSession':
      return 'connect';
    case 'getData':
      return `get ${word(request.path)}`;
    case 'exists':
      return `exists ${word(request.path)}`;
    case 'getChildren':
      return `children ${word(request.path)}`;
    default:
      return unreachable(request);
  }
}

const word = (text: string): string => (text === '' || /[\s"#\\]/.test(text) ? JSON.stringify(text) : text);
const version = (number: number): string => (number === -1 ? '' : ` version ${number}`);
