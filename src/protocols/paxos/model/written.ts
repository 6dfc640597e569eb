import type { Writable } from '../../../engine/kernel/code';
import { ask, type Decision, isWritten } from '../../../engine/kernel/decision';
import { invalid, standsForFalse, yesOrNo } from '../../shared/decisions';
import { isRecord } from '../../shared/fields';
import type { Paxos, PaxosContext, Proposal, Stable } from './state';

// The decisions that the user can write. Each function below gets the machine's own answer, and returns it in a run without code.

interface Acceptance {
  readonly accept: boolean;
  readonly promised: number;
}

export const promises = yesOrNo('promises', { ballot: 2, promised: 1, accepted: { ballot: 1, value: 'x' } });

export const onAccept: Decision<
  { ballot: number; value: string; promised: number; accepted: Proposal | null },
  Acceptance
> = {
  name: 'onAccept',
  coerce: (answer) =>
    isRecord(answer) && 'accept' in answer && standsForFalse(answer.accept) ? { ...answer, accept: false } : answer,
  read(answer, input) {
    if (!isRecord(answer) || typeof answer.accept !== 'boolean' || typeof answer.promised !== 'number')
      return invalid('type', answer, '{accept: boolean, promised: number}');
    const { accept, promised } = answer;
    return promised === input.ballot || promised === input.promised
      ? { answer: { accept, promised } }
      : invalid('thirdNumber', promised);
  },
};

export const pickValue: Decision<{ own: string; reports: readonly (Proposal | null)[]; acceptors: number }, string> = {
  name: 'pickValue',
  read: (answer) => (typeof answer === 'string' ? { answer } : invalid('type', answer, 'string')),
};

export const writable: Writable<Paxos> = {
  rules: [promises, onAccept, pickValue].map(({ name }) => name),
  leavesOut: ({ config }) => ({ main: config.main !== null }),
};

/** A function can see the order of the keys, so that is always the same. */
const plain = (proposal: Proposal | null): Proposal | null =>
  proposal && { ballot: proposal.ballot, value: proposal.value };

export const promise = (shipped: boolean, { promised, accepted }: Stable, ballot: number): boolean =>
  isWritten(promises) ? ask(promises, { ballot, promised, accepted: plain(accepted) }, shipped) : shipped;

export const acceptance = (
  shipped: Acceptance,
  { promised, accepted }: Stable,
  { ballot, value }: Proposal,
): Acceptance =>
  isWritten(onAccept) ? ask(onAccept, { ballot, value, promised, accepted: plain(accepted) }, shipped) : shipped;

export function value(shipped: string, { proposer, config }: PaxosContext): string {
  if (!isWritten(pickValue)) return shipped;
  const reports = proposer.promises.map(({ accepted }) => plain(accepted));
  return ask(pickValue, { own: proposer.wanted ?? '', reports, acceptors: config.acceptors.length }, shipped);
}
