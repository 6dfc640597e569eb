import type { ReadWords } from '../../../../engine/kernel/read-result';
import { fail, type Words } from '../../../shared/words';
import type { CommitRequest } from '../../model/commit/state';

const largestAmount = 1_000_000;
export function readRequest([verb = '', amount = '', ...rest]: Words): ReadWords<CommitRequest> {
  const type = (['transfer', 'refuse', 'read'] as const).find((name) => name === verb.toLowerCase());
  if (type === undefined) return fail(0, 'scenario.oneOf transfer, refuse, read');
  if (type !== 'transfer') return amount === '' ? { ok: true, value: { type } } : fail(1, 'scenario.endOfLine');
  if (!/^\d{1,7}$/.test(amount) || Number(amount) > largestAmount)
    return fail(1, `scenario.numberIn 0..${largestAmount}`);
  return rest.length > 0 ? fail(2, 'scenario.endOfLine') : { ok: true, value: { type, amount: Number(amount) } };
}
export const writeRequest = (request: CommitRequest): string =>
  request.type === 'transfer' ? `transfer ${request.amount}` : request.type;
