import type { Act } from './act';
import type { InFlight } from './agenda';
import type { Instant } from './ids';
import { findInFlight, inFlight } from './intervene';
import { runLimits } from './limits';
import type { Protocol, ProtocolTypes } from './protocol';
import { begin, extend, intervene, worldAt } from './run';
import type { Trace } from './trace';
import { last, slice } from './vector';
import type { Setup, World } from './world';

/** The protocol that repeats a run, and how it gets the requests of that run. */
export interface Successor<P extends ProtocolTypes> {
  readonly protocol: Protocol<P>;
  request(old: P['request']): P['request'];
}

/**
 * Repeats the acts of a run at the same instants, on the engine that `setup` names. While both engines agree, the steps are the same.
 * An act that is not possible there is left out.
 */
export function carryOver<P extends ProtocolTypes>(old: Trace<P>, setup: Setup<P>, successor?: Successor<P>): Trace<P> {
  const most = Math.max(runLimits.steps, old.steps.length);
  let trace = begin((successor ?? old).protocol, setup);
  for (const { at, act, step } of slice(old.interventions)) {
    // Events that are due at the instant of an act can come after it.
    trace = advanced(
      trace,
      at,
      ({ steps, head }) => steps.length < most && (steps.length < step || head.world.now < at),
    );
    if (trace.steps.length >= most) return trace;
    const same = 'message' in act ? onSameMessage(act, worldAt(old, step - 1), trace.head.world) : act;
    const own = successor && same?.type === 'request' ? { ...same, request: successor.request(same.request) } : same;
    const done = own && intervene(trace, own, at);
    if (done?.ok) trace = done.trace;
  }
  const end = last(old.steps)?.at;
  if (end === undefined) return trace;
  return advanced(trace, end, ({ steps, head }) => steps.length < most && (steps.length === 0 || head.world.now < end));
}

function advanced<P extends ProtocolTypes>(
  trace: Trace<P>,
  limit: Instant,
  goesOn: (trace: Trace<P>) => boolean,
): Trace<P> {
  let longest = trace;
  while (goesOn(longest)) {
    const next = extend(longest, limit);
    if (next === null) break;
    longest = next;
  }
  return longest;
}

/** Engines number their messages differently. So this takes the one with the same place among similar messages. */
function onSameMessage<P extends ProtocolTypes>(
  act: Extract<Act<P>, { readonly message: unknown }>,
  then: World<P>,
  now: World<P>,
): Act<P> | null {
  const meant = findInFlight(then, act.message);
  if (meant === null) return null;
  const similar = (world: World<P>): readonly InFlight<P>[] =>
    inFlight(world).filter(
      (item) => item.from === meant.from && item.to === meant.to && typeOf(item) === typeOf(meant),
    );
  const found = similar(now)[similar(then).indexOf(meant)];
  return found === undefined ? null : { ...act, message: found.id };
}

const typeOf = <P extends ProtocolTypes>({ parcel }: InFlight<P>): string =>
  parcel.type === 'message' ? parcel.message.type : parcel.type;
