import type { Act, Intervention } from '../../../../engine/kernel/act';
import { type Dice, diceOf } from '../../../../engine/kernel/dice';
import { type Instant, instant, type ProcessId } from '../../../../engine/kernel/ids';
import type { Protocol, ProtocolTypes } from '../../../../engine/kernel/protocol';
import { actorOf, advanceTo, begin, eventName, extend, intervene } from '../../../../engine/kernel/run';
import type { Step, Trace } from '../../../../engine/kernel/trace';
import { at } from '../../../../engine/kernel/vector';
import { isRunning, type Setup } from '../../../../engine/kernel/world';
import { placeOf, type Server } from '../../explain/ensemble';
import type { ServerEvent } from '../../model/guards';
import type { SafetyRule } from '../../model/rules';
import type { ZooKeeper, ZooKeeperMilestone } from '../../model/state';
import { drawEnsemble } from './ensembles';
import { drawActs, drawRequest, drawTakeover } from './possible-acts';

export type ZooKeeperTrace = Trace<ZooKeeper>;
export type Plan<P extends ProtocolTypes = ZooKeeper> = readonly Intervention<P>[];
export type Moment = (step: Step<ZooKeeper>) => boolean;

/** A run of a random ensemble with random faults. Often only a quorum starts first, so that the others lag behind. */
export function chaos(
  protocol: Protocol<ZooKeeper>,
  seed: number,
  rulesOff: readonly SafetyRule[] = [],
  {
    safeTruncation = false,
    rounds,
    variant,
  }: { readonly variant?: 'paper'; readonly safeTruncation?: boolean; readonly rounds?: number } = {},
): ZooKeeperTrace {
  const dice = diceOf(seed, 'chaos');
  const drawn = drawEnsemble(dice, seed);
  const setup = { ...drawn, config: { ...drawn.config, safeTruncation, ...(variant && { variant }) }, rulesOff };
  const perform = (trace: ZooKeeperTrace, acts: readonly Act<ZooKeeper>[]) => acts.reduce(mustIntervene, trace);
  let trace = begin(protocol, setup);
  trace = perform(trace, drawTakeover(dice, trace.head.world, setup.config));
  for (let left = rounds ?? dice.number(3, 10); left > 0; left--) {
    trace = approach(trace, dice);
    trace = perform(trace, drawActs(dice, trace.head.world, setup.config, involvedIn(trace)));
  }
  return trace;
}

export function mustIntervene(trace: ZooKeeperTrace, act: Act<ZooKeeper>): ZooKeeperTrace {
  const result = intervene(trace, act);
  if (!result.ok) throw new Error(`${act.type} is possible, but ${result.refusal}`);
  return result.trace;
}

const longestWait = 3_000_000;

/** Runs until a fault is dangerous: only some disks have a decision. */
function approach(trace: ZooKeeperTrace, dice: Dice): ZooKeeperTrace {
  const until = (from: ZooKeeperTrace, moments: readonly Moment[]): ZooKeeperTrace =>
    advanceUntil(from, dice.pick(moments), instant(from.head.world.now + longestWait));
  const isServed = servingIn(trace).length > 0;
  const isEarly = !isServed && dice.isLucky(0.5);
  const ready = isEarly ? until(trace, establishing) : isServed ? trace : until(trace, [reaching('serving')]);
  const reached = isEarly ? ready : writeSome(ready, dice);
  return dice.weighted([
    [3, () => reached],
    [3, () => until(reached, [receiving('synced')])],
    [isEarly ? 0 : 3, () => until(reached, broadcasting)],
    [2, () => advanceSteps(reached, dice.number(1, 6))],
    [1, () => advanceSteps(reached, dice.number(7, 60))],
  ])();
}

/** A few requests to servers that take them. */
function writeSome(trace: ZooKeeperTrace, dice: Dice): ZooKeeperTrace {
  let asked = trace;
  for (let left = dice.number(1, 3); left > 0; left--) {
    const serving = servingIn(asked);
    if (serving.length === 0) return asked;
    const request = drawRequest(dice, asked.head.world);
    asked = mustIntervene(asked, { type: 'request', process: dice.pick(serving).id, request });
    asked = advanceSteps(asked, dice.number(0, 3));
  }
  return asked;
}

const servingIn = ({ head }: ZooKeeperTrace): readonly Server[] =>
  head.world.processes.filter((server) => server.status === 'up' && placeOf(server)?.phase === 'broadcast');

export const reaching =
  (milestone: ZooKeeperMilestone): Moment =>
  ({ effects }) =>
    effects.some((effect) => effect.type === 'reach' && effect.milestone === milestone);
export const receiving =
  (name: ServerEvent['type']): Moment =>
  ({ occurrence }) =>
    occurrence.type === 'event' && eventName(occurrence.event) === name;

const establishing: readonly Moment[] = [
  ...(['leaderElected', 'epochEstablished', 'serving'] as const).map(reaching),
  ...(['ACKEPOCH', 'NEWLEADER'] as const).map(receiving),
];
const broadcasting: readonly Moment[] = [
  ...(['committed', 'answered', 'upToDate', 'quorumLost', 'leaderLost'] as const).map(reaching),
  ...(['PROPOSAL', 'ACK', 'COMMIT', 'synced'] as const).map(receiving),
];

/** Runs until the first step that satisfies a condition, or until an instant. */
export function advanceUntil(trace: ZooKeeperTrace, isWanted: Moment, end: Instant): ZooKeeperTrace {
  let longest = trace;
  for (let next = extend(longest, end); next !== null; next = extend(longest, end)) {
    longest = next;
    if (isWanted(at(longest.steps, longest.steps.length - 1) as Step<ZooKeeper>)) return longest;
  }
  return longest;
}

function advanceSteps(trace: ZooKeeperTrace, count: number): ZooKeeperTrace {
  let longest = trace;
  for (let i = 0; i < count; i++) longest = extend(longest, trace.head.world.now + longestWait) ?? longest;
  return longest;
}

/** The servers in the last step: the actor, its peer and its leader. */
function involvedIn({ steps, head }: ZooKeeperTrace): readonly ProcessId[] {
  const step = at(steps, steps.length - 1);
  const actor = step === undefined ? null : actorOf(step);
  if (step === undefined || actor === null) return [];
  const { occurrence } = step;
  const peers = occurrence.type === 'event' && occurrence.event.kind === 'message' ? [occurrence.event.from] : [];
  const server = head.world.processes.find(({ id }) => id === actor);
  const role = isRunning(server) ? server.state.context.role : null;
  return [actor, ...peers, ...(role?.type === 'learner' ? [role.leader] : [])];
}

/** Runs a plan and skips impossible acts. */
export function carryOut<P extends ProtocolTypes>(protocol: Protocol<P>, setup: Setup<P>, plan: Plan<P>): Trace<P> {
  let trace = begin(protocol, setup);
  for (const { at: when, act } of plan) {
    const result = intervene(trace, act, when);
    if (result.ok) trace = result.trace;
    else if (when > trace.head.world.now) trace = advanceTo(trace, when);
  }
  return trace;
}
