import type { Past } from '../../../../engine/contract/story';
import type { Act } from '../../../../engine/kernel/act';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Effect, Facts } from '../../../../engine/kernel/protocol';
import { worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Step } from '../../../../engine/kernel/trace';
import { hasCutLink, nameIn, positionOf, processOf, type World } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import { about } from '../../../shared/story';
import type { ZooKeeper } from '../../model/state';
import { contextOf, placeOf } from '../ensemble';
import { canDiverge, configOf } from '../voter-lists';
import { actClaim } from './act-claim';
import { claims } from './claims';
import { votersUp } from './election-claims';
import type { Claim } from './kinds';
import { newsFinder } from './news';
import { isCut, overviewOf, reachesQuorum } from './overview';
import { claimOf, fact, say } from './say';
import { canCommit, reachedBy } from './write-claims';

/** All claims, and why a server does not get into the ensemble. */
export function claimsWithJoins(past: Past<ZooKeeper>): readonly Claim[] {
  const failed = latestFailure(past);
  return claims(past).map((each) =>
    failed !== null && each.step !== undefined && each.step <= failed.step
      ? { ...failed.claim, step: failed.step }
      : each,
  );
}

const latestFailure = newsFinder(new Set(['follower-ahead', 'learner-silent', 'election-resend']), failureIn);

/** A server has asked several times who leads once it waits this many milliseconds for answers. */
const longWait = 3200;

function failureIn(past: Past<ZooKeeper>, step: Step<ZooKeeper>, world: World<ZooKeeper>): Claim | null {
  const { occurrence } = step;
  return occurrence.type === 'act' ? vainAct(past, step, world) : failedJoin(world, occurrence.process, step.effects);
}

/** Why a server does not get into the ensemble, if these effects of `actor` show it. */
export function failedJoin(
  world: World<ZooKeeper>,
  actor: ProcessId,
  effects: readonly Effect<ZooKeeper>[],
): Claim | null {
  const name = nameIn(world, actor);
  for (const effect of effects) {
    if (effect.type !== 'because') continue;
    if (effect.rule === 'election-resend') return unanswered(world, actor);
    const learner = Number(effect.facts.from ?? effect.facts.learner) as ProcessId;
    const isBehind =
      effect.rule === 'learner-silent' && placeOf(processOf(world, learner))?.phase === 'synchronization';
    if (!isBehind && effect.rule !== 'follower-ahead') continue;
    const kind = isBehind ? 'behind' : 'ahead';
    const values = { name, learner: nameIn(world, learner) };
    return claimOf(`join.${kind}`, actor, values, {
      because: joinFact(`${kind}.because`, values),
      about: about(actor, learner),
    });
  }
  return null;
}

const join = (id: string, values: Facts): Sentence => unusual(say(`claim.join.${id}`, values));
const joinFact = (id: string, values: Facts): Sentence => unusual(fact(`claim.join.${id}`, values));

/** A start or a heal after which a server still cannot join. Often no further step follows, so the act itself must say so. */
function vainAct(past: Past<ZooKeeper>, step: Step<ZooKeeper>, world: World<ZooKeeper>): Claim | null {
  if (step.occurrence.type !== 'act') return null;
  const { act } = step.occurrence;
  const because = whyStillOutside(act, () => worldAt(past, step.index - 1), world);
  const told = because && actClaim(past, step, world);
  if (!because || !told) return null;
  return act.type === 'start'
    ? { ...told, because, kind: 'join.starts', says: join('starts', told.says.values) }
    : { ...told, because };
}

/** Why the servers that an act starts or reconnects cannot join. Null if one of them can, and for other acts. */
export function whyStillOutside(
  act: Act<ZooKeeper>,
  before: () => World<ZooKeeper>,
  world: World<ZooKeeper>,
): Sentence | null {
  // A new list of voters is the bigger news.
  if (act.type === 'start') return act.voters ? null : whyStartsOutside(world, act.process);
  const reasons = act.type === 'heal' ? reconnected(before(), world).map((id) => whyExcluded(world, id)) : [];
  return reasons.includes(null) ? null : (reasons[0] ?? null);
}

/** The servers without a leader that a heal concerns. */
const reconnected = (before: World<ZooKeeper>, world: World<ZooKeeper>): readonly ProcessId[] =>
  world.processes
    .filter((server) => server.status === 'up' && placeOf(server)?.state === 'LOOKING')
    .map(({ id }) => id)
    .filter((id) => world.processes.some((other) => isCut(before, id, other.id) !== isCut(world, id, other.id)));

/** A server needs ballots of a majority, and then a connection to the leader (FastLeaderElection.checkLeader). */
function whyExcluded(world: World<ZooKeeper>, id: ProcessId): Sentence | null {
  const { leader } = overviewOf(world);
  const name = nameIn(world, id);
  if (leader !== null && canCommit(world) && isCut(world, id, leader.id))
    return join('cut', { name, leader: nameIn(world, leader.id) });
  return reachesQuorum(world, id, votersUp(world, configOf(world, id))) ? null : joinFact('few', { name });
}

/** Even without a cut, a leader can have too few followers to confirm it. Then the server waits until that leader steps down. */
function whyStartsOutside(world: World<ZooKeeper>, id: ProcessId): Sentence | null {
  const excluded = whyExcluded(world, id);
  if (excluded !== null) return hasCutLink(world) ? excluded : null;
  const { leader, candidate } = overviewOf(world);
  return leader === null || candidate !== null || reachesQuorum(world, id, reachedBy(world, leader.id, id))
    ? null
    : join('unconfirmed', { name: nameIn(world, id), leader: nameIn(world, leader.id) });
}

/** A server reaches the leader and enough others, but too few of them have confirmed that leader. */
function unanswered(world: World<ZooKeeper>, id: ProcessId): Claim | null {
  const { leader } = overviewOf(world);
  if (contextOf(processOf(world, id))?.election.wait !== longWait || leader === null) return null;
  // The leader of another list is not the one that this server looks for.
  if (canDiverge(world, id, leader.id)) return null;
  const isFew = !reachesQuorum(world, id, reachedBy(world, leader.id, id));
  const isSlow = world.links[positionOf(world, id)]?.some(({ slowness }) => slowness > 1);
  if (!canCommit(world) || whyExcluded(world, id) !== null || !(isFew || isSlow)) return null;
  const values = { name: nameIn(world, id), leader: nameIn(world, leader.id) };
  return claimOf('join.asks', id, values, {
    ...{ because: isFew ? join('unconfirmed', values) : joinFact('slow', values), about: about(id, leader.id) },
  });
}
