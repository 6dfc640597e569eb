import type { ReadWords } from '../../../../engine/kernel/read-result';
import { fail, type Words } from '../../../shared/words';
import type { PaxosRequest } from '../../model/state';

export const highestBallot = 1_000_000;
const longestValue = 20;
export function readRequest([verb = '', value, ...rest]: Words): ReadWords<PaxosRequest> {
  const name = verb.toLowerCase();
  if (name === 'read')
    return value === undefined ? { ok: true, value: { type: 'read' } } : fail(1, 'scenario.endOfLine');
  if (name !== 'propose') return fail(0, 'scenario.oneOf propose, read');
  if (value === undefined || value === '' || value.length > longestValue)
    return fail(1, value === undefined ? 'scenario.requestLike propose x' : `paxos.scenario.text ${longestValue}`);
  const [word, number = '', ...extra] = rest;
  if (word === undefined) return { ok: true, value: { type: 'propose', value } };
  if (word.toLowerCase() !== 'ballot') return fail(2, 'scenario.endOfLine');
  const ballot = /^\d+$/.test(number) ? Number(number) : 0;
  if (ballot < 1 || ballot > highestBallot) return fail(3, `paxos.scenario.ballotUpTo ${highestBallot}`);
  return extra.length > 0 ? fail(4, 'scenario.endOfLine') : { ok: true, value: { type: 'propose', value, ballot } };
}

export function writeRequest(request: PaxosRequest): string {
  if (request.type === 'read') return 'read';
  const ballot = request.ballot === undefined ? '' : ` ballot ${request.ballot}`;
  return `propose ${/^[\w./-]+$/.test(request.value) ? request.value : JSON.stringify(request.value)}${ballot}`;
}
