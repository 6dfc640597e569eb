import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { nameIn, type World } from '../../../engine/kernel/world';
import { unusual } from '../key-sentences';
import { general, generalFact } from '../story';
import { type Wait, waitSentences } from './wait';

// With leaders, the news is who leads. An outdated leader waits for nobody, because an answer would make it step down.

/** Another leader works in place of `old`. */
export function replacedWait<P extends ProtocolTypes>(
  world: World<P>,
  wait: Wait,
  old: ProcessId,
  leader: ProcessId,
): Wait {
  const values = { leader: nameIn(world, leader), old: nameIn(world, old) };
  const sentences = {
    says: general('story.replaced', values),
    because: unusual(general('story.replaced.because', values)),
    reason: generalFact('story.replaced.reason', values),
  };
  return { ...wait, sentences };
}

/** A leader works without those that wait. */
export function minorityWait<P extends ProtocolTypes>(world: World<P>, wait: Wait, leader: ProcessId): Wait {
  const values = { ...waitSentences(world, wait).reason.values, leader: nameIn(world, leader) };
  const says = general('story.minority', values);
  return { ...wait, sentences: { says, because: general('story.minority.because', values), reason: says } };
}

/** No server reaches a quorum, and one of them has not heard that its time as the leader is over. */
export function leaderlessWait<P extends ProtocolTypes>(world: World<P>, wait: Wait, outdated: ProcessId): Wait {
  const { wants = null, isMajority = false } = waitSentences(world, wait).reason.values;
  const values = { wants, isMajority, outdated: nameIn(world, outdated) };
  const sentences = {
    says: general('story.leaderless', values),
    because: general('story.leaderless.because', values),
    reason: general('story.leaderless.reason', values),
  };
  return { ...wait, who: world.processes.flatMap(({ id, status }) => (status === 'up' ? id : [])), sentences };
}
