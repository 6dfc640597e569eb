import type { Act } from '../../../../engine/kernel/act';
import type { Effect, Facts } from '../../../../engine/kernel/protocol';
import { worldAt } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import { about, claim, news } from '../../../shared/story';
import { leaderKnownTo } from '../../../zookeeper/explain/ensemble';
import { whyNobodyCanLead } from '../../../zookeeper/explain/story/election-claims';
import { failedJoin, whyStillOutside } from '../../../zookeeper/explain/story/join-claims';
import type { Claim as AgreementClaim } from '../../../zookeeper/explain/story/kinds';
import { overviewOf } from '../../../zookeeper/explain/story/overview';
import { claimOf, fact, factClaim } from '../../../zookeeper/explain/story/say';
import { cuts, syncClaims } from '../../../zookeeper/explain/story/sync-claims';
import { bannedClaim, strandedClaim } from '../../../zookeeper/explain/story/write-claims';
import type { ZooKeeper } from '../../../zookeeper/model/state';
import { serversIn, withServersOnly } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { type Event, lastBefore } from './event';
import type { Claim } from './kinds';

// The story with clients leaves out how the servers agree. But if they fail to, it gives the same reasons as without clients.

const failures = ['epoch-too-old', 'follower-ahead', 'learner-silent', 'election-resend', 'quorum-lost'];

/** Whether a step can show that the agreement fails. */
export const mayShowFailure = ({ effects }: Step<Service>): boolean =>
  effects.some(
    (effect) =>
      effect.type === 'exit' || replacesLog(effect) || (effect.type === 'because' && failures.includes(effect.rule)),
  );

const replacesLog = (effect: Effect<Service>): boolean => effect.type === 'because' && cuts.has(effect.rule);

/** Why a server does not serve, or loses writes. */
export function failureClaim(event: Event): Claim | null {
  const found =
    exit(event) ??
    stepDown(event) ??
    ban(event) ??
    droppedWrites(event) ??
    (hasFirstVoters(event) ? tooFew(event) : null);
  if (found === null) return null;
  const { says, because, actor, about } = found;
  return claim('agreement', says, news, { because, actor, about });
}

/** The reasons about quorums count the voters of the setup. */
const hasFirstVoters = (event: Event): boolean =>
  lastBefore(event, ({ milestone }) => milestone === 'reconfigured') === undefined;

const factsOf = ({ step }: Event, rule: string): Facts | undefined =>
  step.effects.flatMap((effect) => (effect.type === 'because' && effect.rule === rule ? [effect.facts] : []))[0];

const exit = ({ step, world, actor }: Event): AgreementClaim | null =>
  step.effects.some(({ type }) => type === 'exit')
    ? factClaim('exits', actor, { name: nameIn(world, actor) }, { about: about(actor) })
    : null;

/** An elected server gives up before it has served. */
function stepDown(event: Event): AgreementClaim | null {
  const { world, actor } = event;
  const reason = factsOf(event, 'quorum-lost')?.reason;
  if (reason === undefined) return null;
  return claimOf(
    'stepsDown',
    actor,
    { name: nameIn(world, actor) },
    { because: fact(`because.left.${reason}`), about: about(actor) },
  );
}

/** The server tries again and again, so only its first attempt with each leader is news, and the first after an act on it. */
function ban(event: Event): AgreementClaim | null {
  if (factsOf(event, 'epoch-too-old') === undefined) return null;
  const { past, world, actor } = event;
  const before = lastBefore(
    event,
    ({ milestone, process }) => milestone === 'serving' || (milestone === 'leaderLost' && process === actor),
  );
  const acted =
    toArray(past.interventions).findLast(({ act }) => 'process' in act && act.process === actor)?.step ?? -1;
  return before?.facts.reason === 'staleEpoch' && before.step > acted ? null : bannedClaim(serversIn(world));
}

function droppedWrites({ past, step, world, actor }: Event): AgreementClaim | null {
  if (!step.effects.some(replacesLog)) return null;
  const leader = leaderKnownTo(processOf(serversIn(world), actor));
  const lead = overviewOf(serversIn(world)).leads.find(({ id }) => id === leader);
  const told = lead === undefined ? [] : syncClaims(withServersOnly(past), lead);
  return told.find((each) => each.kind === 'sync.dropped' && each.actor === actor) ?? null;
}

/** A server has asked twice in vain who leads once it has waited this many milliseconds. */
const secondWait = 400;

/** A server finds no leader, or its leader gives up on it. */
function tooFew(event: Event): AgreementClaim | null {
  const { past, step, actor } = event;
  const world = serversIn(event.world);
  const failed = failedJoin(world, actor, step.effects as readonly Effect<ZooKeeper>[]);
  if (failed !== null || factsOf(event, 'election-resend')?.waited !== secondWait) return failed;
  const overview = overviewOf(world);
  if (overview.leader !== null) {
    const stranded = strandedClaim(world);
    return stranded?.about.some((each) => each.type === 'process' && each.id === actor) ? stranded : null;
  }
  const nobody = whyNobodyCanLead(world, overview);
  // The claim about a crash has already said that no majority is left.
  const fault = toArray(past.interventions).findLast(({ act }) => act.type !== 'request')?.act;
  return nobody?.kind === 'tooFew' && fault?.type === 'crash' ? null : nobody;
}

/** The claim about a start or a heal, with the reason why a server still cannot join. */
export function withWhyOutside(plain: Claim, past: Event['past'], act: Act<Service>): Claim {
  const world = serversIn(past.head.world);
  const isMeant = act.type === 'heal' || (act.type === 'start' && world.setup.config.voters.includes(act.process));
  if (!isMeant || toArray(past.milestones).some(({ milestone }) => milestone === 'reconfigured')) return plain;
  const before = () => serversIn(worldAt(past, past.steps.length - 2));
  return { ...plain, because: whyStillOutside(act as Act<ZooKeeper>, before, world) ?? plain.because };
}
