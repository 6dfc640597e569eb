import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { worldAt } from '../../../../engine/kernel/run';
import { isRunning, nameIn, processOf } from '../../../../engine/kernel/world';
import { isQuorum } from '../../../zookeeper/model/quorum-verifier';
import { type ClientContext, isConnected } from '../../model/client/state';
import { obeys } from '../../model/rules';
import { clientOf, clientsIn, serverOf } from '../../model/servers-only';
import { isStandalone } from '../../model/tree/members';
import { type Milestone, serves, shortPath, tellerIn } from '../overview';
import { electionCause } from './election-cause';
import { type Event, lastBefore, told, toldFact } from './event';
import type { Claim } from './kinds';
import { withOpenExpiries } from './session-claims';

/** What clients notice of the agreement. */
export function ensembleClaim(event: Event, milestone: string, facts: Facts): Claim | null {
  const { world, actor } = event;
  const isOwn = (names: readonly string[]) => (each: Milestone) =>
    each.process === actor && names.includes(each.milestone);
  if (milestone === 'serving') {
    const count = serverOf(processOf(world, actor))?.tree.sessions?.size ?? 0;
    const isFirst = lastBefore(event, (each) => each.milestone === 'serving') === undefined;
    const { config } = world.setup;
    const kind = isStandalone(config) ? 'alone' : config.features.leaderServes ? 'quorum' : 'followers';
    const serving = toldFact(
      event,
      'serving',
      { count, kind },
      isFirst ? {} : { chapter: kind === 'alone' ? 'alone' : 'serving' },
    );
    return withOpenExpiries(event, isFirst ? serving : { ...serving, cause: electionCause(event) });
  }
  if (milestone === 'reconfigured') {
    const known = lastBefore(event, (each) => each.milestone === milestone && each.facts.zxid === facts.zxid);
    return known
      ? null
      : toldFact(
          event,
          milestone,
          { count: [facts.voters].flat().length, both: obeys(world.setup, 'reconfig-needs-both') },
          { chapter: milestone },
        );
  }
  if (milestone === 'upToDate') {
    // Servers that join a new leader belong to its claim.
    const since = lastBefore(event, (each) => each.milestone === 'serving')?.at ?? world.now;
    const looked = lastBefore(event, isOwn(['leaderElected']))?.at ?? 0;
    return looked > since && event.past.interventions.length > 0 ? toldFact(event, 'rejoins', {}) : null;
  }
  if (milestone !== 'leaderLost' && milestone !== 'quorumLost') return null;
  // A server that keeps failing to join has no clients to lose.
  const last = lastBefore(event, isOwn(['upToDate', 'serving', 'leaderLost', 'quorumLost']))?.milestone;
  const hadClients = clientsIn(world).some((each) => isOn(clientOf(each), actor));
  const isNews = (last === 'upToDate' && hadClients) || last === 'serving';
  // It can have restarted since it served.
  const hasServed = isNews && serves(processOf(worldAt(event.past, event.step.index - 1), actor));
  const leader = facts.leader === undefined ? null : nameIn(world, Number(facts.leader));
  const isUnusual = milestone === 'quorumLost' && facts.reason !== 'quorumLost';
  return hasServed ? toldFact(event, milestone, { reason: facts.reason ?? null, leader }, { isUnusual }) : null;
}

/** A server disconnects its clients before it waits for its disk, and reaches its milestone only after that. */
export function leavingClaim(event: Event): Claim | null {
  const due = serverOf(processOf(event.world, event.actor))?.milestoneDue;
  return due ? ensembleClaim(event, due.milestone, due.facts) : null;
}

const isOn = (client: ClientContext | null, server: ProcessId): boolean =>
  client !== null && isConnected(client) && client.server === server;

/** What the crash of a server means for clients. Null if it means nothing. */
export function serverDeath(event: Event): Claim | null {
  const { world, actor } = event;
  const before = worldAt(event.past, event.step.index - 1);
  const server = serverOf(processOf(before, actor));
  if (server === null || isStandalone(world.setup.config)) return null;
  const hadLed = server === tellerIn(before) && server.role?.type === 'leader' && serves(processOf(before, actor));
  const left = server.config.voters.filter((id) => isRunning(processOf(world, id)));
  const hadClients = clientsIn(before).some((each) => isOn(clientOf(each), actor));
  const effects = {
    none: !world.processes.some((each) => each.kind !== 'client' && isRunning(each)),
    tooFew: !isQuorum(server.config, left),
    election: hadLed,
    clients: hadClients && !world.setup.config.features.localSessionsEnabled,
  };
  const [effect] = Object.entries(effects).find(([, fits]) => fits) ?? [];
  const values = { kind: hadLed ? 'leader' : 'other', effect: effect ?? null };
  return effect === undefined
    ? null
    : toldFact(event, 'serverDies', values, { chapter: 'dies', isUnusual: effects.tooFew });
}

/** The decisions of which a client learns nothing, or only an error. */
const toldRules = ['packet-too-large', 'watch-not-allowed', 'only-owner-writes', 'closing-session-refuses'] as const;
type ToldRule = (typeof toldRules)[number];

export const isToldRule = (rule: string): rule is ToldRule => toldRules.some((each) => each === rule);

export const decisionClaim = (event: Event, rule: ToldRule, facts: Facts): Claim =>
  (rule === 'packet-too-large' || rule === 'watch-not-allowed' ? toldFact : told)(
    event,
    rule,
    {
      ...facts,
      ...(rule === 'watch-not-allowed' && {
        client: nameIn(event.world, Number(facts.client)),
        path: shortPath(String(facts.path)),
      }),
    },
    { isKey: true, ...(rule === 'watch-not-allowed' && { actor: Number(facts.client) as ProcessId }) },
  );
