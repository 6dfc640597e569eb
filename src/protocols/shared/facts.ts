import type { Portrait } from '../../engine/contract/describe';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { Trace } from '../../engine/kernel/trace';
import { slice } from '../../engine/kernel/vector';
import type { ClientRequest } from '../../engine/kernel/world';

type Data = Readonly<Record<string, unknown>>;
/** Protocols whose results are a value or the name of an error. */
export type Answering = ProtocolTypes & { result: { readonly error: string | null; readonly value: string | null } };

/** A request as JSON data. `text` is the request as the user types it. */
export function requestFacts<P extends Answering>({ id, target, at, outcome }: ClientRequest<P>, text: string): Data {
  const { status, error, value } = outcomeFigure({ outcome });
  return {
    ...{ number: id + 1, target, text, atUs: at, outcome: status, error, value },
    answeredAtUs: outcome?.at ?? null,
  };
}

export function outcomeFigure<P extends Answering>({
  outcome,
}: Pick<ClientRequest<P>, 'outcome'>): ReturnType<Portrait<P>['outcome']> {
  if (outcome === null) return { status: 'pending', error: null, value: null, stamp: null };
  if (outcome.type === 'lost') return { status: 'unknown', error: 'CONNECTIONLOSS', value: null, stamp: null };
  const { error, value } = outcome.result;
  return { status: error === null ? 'ok' : 'error', error, value, stamp: null };
}

/** For each invariant, whether it holds and the first step that broke it. */
export function invariantFacts<P extends ProtocolTypes>({ protocol, violations }: Trace<P>): readonly Data[] {
  return protocol.auditor.invariants.map(({ id }) => {
    const first = Array.from(slice(violations)).find(({ invariant }) => invariant === id);
    return { id, holds: first === undefined, brokenAtStep: first?.step ?? null };
  });
}
