import type { VerbHelp } from '../../../../engine/contract/dialect';
import { unreachable } from '../../../../engine/kernel/assert';
import { processId } from '../../../../engine/kernel/ids';
import type { ReadWords } from '../../../../engine/kernel/read-result';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { fail, helpIn, type Words } from '../../../shared/words';
import type { CommitRequest } from '../../model/state';

const form = helpIn('atomic-commit');
export const requestVerbs: readonly VerbHelp[] = [
  form('transfer AMOUNT [from PARTICIPANT]', 'transfer 10 from P1', 'transfer'),
  form('read', 'read', 'read', 'P1'),
  form('begin', 'begin', 'begin', 'P1'),
  form('refuse', 'refuse', 'refuse', 'P1'),
  form('fail', 'fail', 'fail', 'P1'),
];

type ReadRequest = ReadWords<CommitRequest>;

const largestAmount = 1_000_000;
const usualPayer = processId(1);

export function readRequest(words: Words): ReadRequest {
  const name = words[0]?.toLowerCase() ?? '';
  if (name === 'transfer') return readTransfer(words);
  const plain = (['read', 'begin', 'refuse', 'fail'] as const).find((verb) => verb === name);
  if (plain === undefined) return fail(0, 'scenario.oneOf transfer, read, begin, refuse, fail');
  return words.length > 1 ? fail(1, 'scenario.endOfLine') : { ok: true, value: { type: plain } };
}

function readTransfer([, amount = '', from, payer, ...rest]: Words): ReadRequest {
  if (!/^\d{1,7}$/.test(amount) || Number(amount) > largestAmount)
    return fail(1, `scenario.numberIn 0..${largestAmount}`);
  const value = { type: 'transfer', amount: Number(amount), payer: usualPayer } as const;
  if (from === undefined) return { ok: true, value };
  if (from.toLowerCase() !== 'from') return fail(2, 'scenario.word from');
  const id = /^p([1-9])$/i.exec(payer ?? '')?.[1];
  if (id === undefined) return fail(3, 'atomic-commit.scenario.participant');
  return rest.length > 0
    ? fail(4, 'scenario.endOfLine')
    : { ok: true, value: { ...value, payer: processId(Number(id)) } };
}

export function writeRequest(request: CommitRequest): string {
  switch (request.type) {
    case 'transfer':
      return `transfer ${request.amount}${request.payer === usualPayer ? '' : ` from P${request.payer}`}`;
    case 'read':
    case 'begin':
    case 'refuse':
    case 'fail':
      return request.type;
    default:
      return unreachable(request);
  }
}

/** A transfer as it is typed, in the language of the reader. */
export function transferLabel(request: CommitRequest): Sentence | null {
  if (request.type !== 'transfer') return null;
  const { amount, payer } = request;
  return { id: 'story.transfer', values: { amount, payer: payer === usualPayer ? 'none' : `P${payer}` } };
}
