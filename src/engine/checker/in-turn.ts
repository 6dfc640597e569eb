import type { Act } from '../kernel/act';
import { instant } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { intervene } from '../kernel/run';
import type { Trace } from '../kernel/trace';
import { slice } from '../kernel/vector';
import { downTime, perform, type Script } from './schedule';

type Any = ProtocolTypes;

const order: readonly Act<Any>['type'][] = ['crash', 'start', 'partition', 'request'];

/**
 * A shortest path mixes its acts: a rival asks dead servers, and its messages wait until they are back. This run has the same
 * faults one after the other, then the requests, and no late message. Null if it does not reach the same end.
 */
export function inTurn(
  { start, isReached }: Pick<Script, 'start' | 'isReached'>,
  found: Trace<Any>,
): Trace<Any> | null {
  const acts = [...slice(found.interventions, start.interventions.length)].map(({ act }) => act);
  const back = instant(start.head.world.now + downTime);
  let trace = start;
  for (const act of order.flatMap((type) => acts.filter((each) => each.type === type))) {
    const done = intervene(trace, act, act.type === 'start' ? back : undefined);
    if (!done.ok) return null;
    trace = done.trace;
  }
  const free = {
    cues: [],
    order: 'own',
    strict: new Set<string>(),
    skipped: new Set<string>(),
    delays: new Map(),
  } as const;
  return perform({ ...free, start: trace, isReached })?.trace ?? null;
}
