import type { ProcessId } from '../../../../engine/kernel/ids';
import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { at } from '../../../../engine/kernel/vector';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { about } from '../../../shared/story';
import { mayCampaign } from '../../model/election';
import { everyone } from '../../model/members';
import type { Raft } from '../../model/state';
import { contextOf, isOpen } from '../cluster';
import { keepFailing } from './campaign-claims';
import type { Event } from './event';
import type { Claim } from './kinds';
import { canAnyWin, isUp, overviewOf, reachesMajority } from './overview';
import { claimOf, say } from './say';
import { aboutRemoved, remedy, situationIn, vacant } from './situation';
import { whileLeads } from './stays-true';

// A server that hears no leader asks for votes forever. If that changes nothing, the story tells only its first attempts.

const toldAttempts = 2;

/** Whether a step belongs to an attempt that only repeats earlier ones: its request for votes, or the answer to one. */
export function isRoutine(event: Event): boolean {
  const { step, world, actor } = event;
  const candidate = beginsAttempt(step) ? actor : askerIn(step);
  if (candidate === null) return false;
  const isFutile = outsiders(world).includes(candidate) || !canAnyWin(world);
  return isFutile && hasTriedOften(event, candidate);
}

/** The candidate whose request arrives in a step, or is answered in it. A vote waits for the disk, so that can be a later step. */
function askerIn(step: Step<Raft>): ProcessId | null {
  const arrival = arrivalIn(step);
  if (arrival?.message.type === 'RequestVote' || arrival?.message.type === 'PreVote') return arrival.from;
  const vote = step.effects.find((effect) => effect.type === 'send' && effect.message.type === 'Vote');
  return vote?.type === 'send' ? vote.to : null;
}

/** One claim for all further attempts. */
export function routineClaim(event: Event): Claim | null {
  const { step, world, actor } = event;
  const { leader } = overviewOf(world);
  if (!beginsAttempt(step)) return null;
  if (leader === null) return { ...vacant(world), staysTrue: (later) => overviewOf(later).leader === null };
  if (!reachesMajority(world, leader.id)) {
    const [stuck] = situationIn(world);
    const staysTrue = (later: World<Raft>): boolean =>
      whileLeads(leader.id)(later) && !reachesMajority(later, leader.id);
    return stuck === undefined ? null : { ...stuck, staysTrue };
  }
  const failing = keepFailing(event, actor);
  if (failing !== null) return failing;
  const ids = outsiders(world);
  const values = { name: nameIn(world, ids[0] ?? leader.id), count: ids.length, leader: nameIn(world, leader.id) };
  return claimOf('keepsAsking', ids.length === 1 ? (ids[0] ?? null) : null, values, {
    because: say('because.keepsAsking', values),
    chapter: say('chapter.leads', { name: values.leader }),
    about: about(...ids),
    next: aboutRemoved(world) ?? remedy(world),
    staysTrue: whileLeads(leader.id),
  });
}

/** The servers that can ask for votes, and get no heartbeats from a leader that has a majority. */
function outsiders(world: World<Raft>): readonly ProcessId[] {
  const { leader, members } = overviewOf(world);
  if (leader === null || !reachesMajority(world, leader.id)) return [];
  return world.processes.flatMap((server) => {
    const context = contextOf(server);
    const isLed =
      server.id === leader.id || (everyone(members).includes(server.id) && isOpen(world, leader.id, server.id));
    return isUp(server) && context !== null && context.role.type !== 'leader' && mayCampaign(context) && !isLed
      ? [server.id]
      : [];
  });
}

const beginsAttempt = ({ occurrence }: Step<Raft>): boolean =>
  occurrence.type === 'event' && occurrence.event.kind === 'timer' && occurrence.event.timer === 'electionTimeout';

/** Counts back to the last fault, or to the last change of the leader. */
function hasTriedOften({ past, step }: Event, candidate: ProcessId): boolean {
  let attempts = 0;
  for (let index: number = step.index; index >= 0 && attempts <= toldAttempts; index--) {
    const each = at(past.steps, index) as Step<Raft>;
    const { occurrence, effects } = each;
    if (occurrence.type === 'act' && occurrence.act.type !== 'request') break;
    if (
      effects.some((effect) => effect.type === 'reach' && ['leaderElected', 'steppedDown'].includes(effect.milestone))
    )
      break;
    if (actorOf(each) === candidate && beginsAttempt(each)) attempts++;
  }
  return attempts > toldAttempts;
}
