import type { Access } from '../../../engine/contract/access';
import type { Trace } from '../../../engine/kernel/trace';
import { slice } from '../../../engine/kernel/vector';
import { nameIn } from '../../../engine/kernel/world';
import { writeIn } from '../model/commands';
import type { Raft } from '../model/state';

/**
 * Each `set` and `get`. All requests to one server count as one client. An increment or a retry in a session fits no operation
 * of a history, and the other answers for its key would look wrong without it. So such a key is left out.
 */
export function accessesIn(trace: Trace<Raft>): readonly Access[] {
  const requests = [...slice(trace.head.world.requests)];
  const unfit = new Set(requests.map(({ request }) => (request.type === 'set' ? null : writeIn(request)?.key)));
  return requests.flatMap(({ request, target, at, outcome }): readonly Access[] => {
    if ((request.type !== 'set' && request.type !== 'get') || unfit.has(request.key)) return [];
    const answer = outcome?.type === 'answered' ? outcome : null;
    if (answer?.result.error) return [];
    const call = { client: `@${nameIn(trace, target)}`, key: request.key, from: at, to: answer?.at ?? null };
    if (request.type === 'set') return [{ ...call, type: 'write', value: request.value }];
    return answer === null ? [] : [{ ...call, type: 'read', value: answer.result.value }];
  });
}
