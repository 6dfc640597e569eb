import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { toArray } from '../../../engine/kernel/vector';
import type { ClientRequest, Outcome, World } from '../../../engine/kernel/world';

export type Answered<P extends ProtocolTypes> = ClientRequest<P> & {
  readonly outcome: Extract<Outcome<P>, { readonly type: 'answered' }>;
};

export const isAnswered = <P extends ProtocolTypes>(asked: ClientRequest<P>): asked is Answered<P> =>
  asked.outcome?.type === 'answered';

/** The requests that had their answer before a read began. Only these must show in it. */
export const answeredBefore = <P extends ProtocolTypes>(
  { requests }: World<P>,
  read: ClientRequest<P>,
): readonly Answered<P>[] =>
  toArray(requests, 0, read.id)
    .filter(isAnswered)
    .filter(({ outcome }) => outcome.step < read.step);
