import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { actorOf, worldAt } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { at } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import type { Claim } from './kinds';
import { isCut, overviewOf } from './overview';
import { surprisingFact } from './say';
import { reachedBy } from './write-claims';

/** A leader lacks a quorum. If that is only because it has closed the connections of followers in reach, the reason says so. */
export function withHangUps(past: Past<ZooKeeper>, claim: Claim | null): Claim | null {
  const { world } = past.head;
  const { leader, config } = overviewOf(world);
  if (claim?.kind !== 'cutOff' || leader === null) return claim;
  const hangUps = config.voters.flatMap((id) => {
    const isInReach = id !== leader.id && processOf(world, id)?.status === 'up' && !isCut(world, id, leader.id);
    return (isInReach && leader.role.learners[id] === undefined && lastHangUp(past, leader.id, id)) || [];
  });
  const [first] = hangUps;
  const withThem = new Set([...reachedBy(world, leader.id), ...hangUps.map(({ follower }) => follower)]);
  if (first === undefined || !isQuorum(config, [...withThem])) return claim;
  const isDisk = hangUps.every((each) => wasWriting(past, each));
  const values = { follower: nameIn(world, first.follower), count: hangUps.length, isDisk };
  return { ...claim, because: surprisingFact('hungUp', values) };
}

interface HangUp {
  readonly follower: ProcessId;
  readonly step: Step<ZooKeeper>;
  /** The timeout of the missing ACK, in milliseconds. Null if the follower has sent nothing at all. */
  readonly ackTimeout: number | null;
}

/** Null unless the leader has given up this follower since it last sent it its log. */
function lastHangUp({ steps }: Past<ZooKeeper>, leader: ProcessId, follower: ProcessId): HangUp | null {
  for (let index = steps.length - 1; index >= 0; index--) {
    const step = at(steps, index) as Step<ZooKeeper>;
    for (const effect of actorOf(step) === leader ? step.effects : []) {
      if (effect.type === 'send' && effect.to === follower && effect.message.type === 'NEWLEADER') return null;
      if (effect.type === 'reach' && effect.milestone === 'leaderElected') return null;
      if (effect.type === 'because' && effect.rule === 'learner-silent' && effect.facts.learner === follower)
        return { follower, step, ackTimeout: effect.facts.unacknowledged ? Number(effect.facts.timeout) : null };
    }
  }
  return null;
}

/** When each server had begun the write that was in progress at a step. Many later steps ask, and replaying is slow. */
const writesAt = new WeakMap<Step<ZooKeeper>, ReadonlyMap<ProcessId, number | undefined>>();

/** Whether the follower had spent most of the timeout on a write that the ACK still waited for. */
function wasWriting(past: Past<ZooKeeper>, { follower, step, ackTimeout }: HangUp): boolean {
  if (!writesAt.has(step))
    writesAt.set(step, new Map(worldAt(past, step.index).processes.map(({ id, disk }) => [id, disk.writing?.since])));
  const since = writesAt.get(step)?.get(follower);
  return ackTimeout !== null && since !== undefined && 2 * (step.at - since) > 1000 * ackTimeout;
}
