import { pathProblem } from '../../../zookeeper/model/data/znode-path';
import { type Answer, type Call, partsOf } from '../calls';
import { longestTtl } from '../tree/prepare';

/** Why the Java client refuses a call without sending it, in its words (PathUtils.validatePath). Null if it does not. */
export const complaintAbout = (call: Call): string | null =>
  partsOf(call).map(complaintAboutPart).find(Boolean) ?? null;

function complaintAboutPart(call: Call): string | null {
  if (!('path' in call)) return null;
  if (call.type === 'create' && typeof call.life === 'number' && (call.life <= 0 || call.life > longestTtl))
    return `ttl must be positive and cannot be larger than: ${longestTtl}`;
  // The server will add digits, so such a path may end with a slash.
  const path = call.type === 'create' && call.isSequential ? `${call.path}1` : call.path;
  const problem = pathProblem(path);
  if (problem === null) return null;
  const invalid = (reason: string): string => `Invalid path string "${path}" caused by ${reason} @${problem.at}`;
  return {
    empty: 'Path length must be > 0',
    notAbsolute: 'Path must start with / character',
    trailingSlash: 'Path must not end with / character',
    nullCharacter: invalid('null character not allowed'),
    emptyName: invalid('empty node name specified'),
    relativeName: invalid('relative paths not allowed'),
    invalidCharacter: invalid('invalid character'),
  }[problem.kind];
}

/** The call as the server gets it. A server knows nothing about a chroot. */
export function belowChroot<C extends Call>(chroot: string, call: C): C {
  if (chroot === '') return call;
  if ('parts' in call) return { ...call, parts: call.parts.map((part) => belowChroot(chroot, part)) };
  return 'path' in call ? { ...call, path: call.path === '/' ? chroot : chroot + call.path } : call;
}

export const withoutChroot = (chroot: string, path: string): string => path.slice(chroot.length) || '/';

/** The answer as the application gets it. */
export function answerWithout(chroot: string, call: Call, answer: Answer): Answer {
  if (chroot === '') return answer;
  const { path, parts, names } = answer;
  if (parts !== undefined) return { ...answer, parts: parts.map((part) => answerWithout(chroot, call, part)) };
  if (call.type === 'getEphemerals' && names)
    return { ...answer, names: names.map((each) => withoutChroot(chroot, each)) };
  return path === undefined ? answer : { ...answer, path: withoutChroot(chroot, path) };
}
