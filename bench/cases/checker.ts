import { check } from '../../src/engine/checker/check';
import { questionFor, smallSetup } from '../../src/engine/checker/question';
import { finished } from '../../src/engine/checker/search';
import type { Plan } from '../../src/engine/contract/model';
import { assert } from '../../src/engine/kernel/assert';
import type { ProtocolTypes } from '../../src/engine/kernel/protocol';
import { packages } from '../../src/protocols/packages';
import { counts, noLimits } from '../../test/checker/labs/counts';
import { stopwatch } from '../stopwatch';

/** Counts the states of a specification that TLC has counted too. */
export function measureCount({ index }: { readonly index: number }) {
  const lap = stopwatch();
  const { states = 0, transitions = 0 } = counts[index]?.run() ?? {};
  assert(states === counts[index]?.states, 'the count is that of TLC');
  return { seconds: lap().ownMs / 1000, states, transitions };
}

export interface CheckCase {
  readonly protocol: string;
  readonly plan: Pick<Plan<ProtocolTypes>, 'fields' | 'bounds'>;
  /** The only entries of Raft are then the no-ops of its leaders. */
  readonly hasNoRequests?: true;
}

/** Checks the real machines, in a process that has not run them before. Null if the protocol is not there. */
export async function measureCheck({ protocol, plan, hasNoRequests }: CheckCase) {
  const owner = packages.find(({ protocols }) => protocols.includes(protocol));
  const entry = (await owner?.load())?.entries.find((each) => each.protocol.id === protocol);
  const model = (await owner?.parts.explain())?.models?.find((each) => each.protocol.id === protocol);
  if (entry === undefined || model === undefined) return null;
  const setup = smallSetup(entry, model, plan, []);
  assert(setup.ok, 'the benchmark has valid setups');
  const lap = stopwatch();
  const { states, standsFor, transitions } = finished(
    check(
      model,
      questionFor(entry, model, setup.value, hasNoRequests ? { ...plan, requests: () => [] } : plan),
      noLimits,
    ),
  );
  return { seconds: lap().ownMs / 1000, states, standsFor, transitions };
}
