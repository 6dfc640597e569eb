import type { ReadWords } from '../../../../engine/kernel/dialect';
import { fail, type Words } from '../../../shared/words';
import type { PaxosRequest } from '../../model/state';

const longestValue = 20;
export function readRequest([verb = '', value, ...rest]: Words): ReadWords<PaxosRequest> {
  const name = verb.toLowerCase();
  if (name === 'read')
    return value === undefined ? { ok: true, value: { type: 'read' } } : fail(1, 'scenario.endOfLine');
  if (name !== 'propose') return fail(0, 'scenario.oneOf propose, read');
  if (value === undefined || value === '' || value.length > longestValue)
    return fail(1, `paxos.scenario.text ${longestValue}`);
  return rest.length > 0 ? fail(2, 'scenario.endOfLine') : { ok: true, value: { type: 'propose', value } };
}

export function writeRequest(request: PaxosRequest): string {
  if (request.type === 'read') return 'read';
  return `propose ${/^[\w./-]+$/.test(request.value) ? request.value : JSON.stringify(request.value)}`;
}
