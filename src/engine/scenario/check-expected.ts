import type { ProtocolEntry } from '../contract/entry';
import { unreachable } from '../kernel/assert';
import { requestId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';
import { at, slice } from '../kernel/vector';
import { processOf } from '../kernel/world';
import type { Expected } from './command';

export interface Finding {
  readonly holds: boolean;
  /** What is true now, in the words of the scenario language. */
  readonly found: string;
}

/** Compares an expectation with the current state of a run. */
export function checkExpected<P extends ProtocolTypes>(
  trace: Trace<P>,
  entry: ProtocolEntry<P>,
  expected: Expected,
): Finding {
  switch (expected.type) {
    case 'invariants': {
      const broken = brokenInvariants(trace);
      return {
        holds: broken.length === 0,
        found: broken.length === 0 ? 'invariants hold' : broken.map((id) => `invariant ${id} broken`).join(', '),
      };
    }
    case 'invariant': {
      const isBroken = brokenInvariants(trace).includes(expected.id);
      return { holds: isBroken !== expected.holds, found: `invariant ${expected.id} ${isBroken ? 'broken' : 'holds'}` };
    }
    case 'request':
      return checkRequest(trace, entry, expected);
    case 'status': {
      const status = processOf(trace.head.world, expected.process)?.status;
      const found = status === 'dead' || status === undefined ? 'down' : status;
      return { holds: found === expected.status, found };
    }
    case 'own': {
      const read = entry.dialect.readExpectation(expected.words, trace.setup);
      return read.ok ? read.value.check(trace) : { holds: false, found: '' };
    }
    default:
      return unreachable(expected);
  }
}

export const brokenInvariants = <P extends ProtocolTypes>(trace: Trace<P>): readonly string[] => [
  ...new Set(Array.from(slice(trace.violations), ({ invariant }) => invariant)),
];

function checkRequest<P extends ProtocolTypes>(
  trace: Trace<P>,
  { portrait }: ProtocolEntry<P>,
  expected: Extract<Expected, { readonly type: 'request' }>,
): Finding {
  const request = at(trace.head.world.requests, requestId(expected.number - 1));
  if (request === undefined) return { holds: false, found: `no request ${expected.number}` };
  const { status, error } = portrait.outcome(request);
  const isSame = status === expected.status && (expected.error === null || expected.error === error);
  return { holds: isSame, found: [`request ${expected.number}`, status, ...(error === null ? [] : [error])].join(' ') };
}
