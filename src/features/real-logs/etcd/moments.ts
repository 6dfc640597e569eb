import {
  becomes,
  type Disk,
  known,
  type Moment,
  type Position,
  type Reign,
  type Said,
  type Search,
  tokenOf,
  unreached,
} from '../model/account';
import { searchesIn } from '../model/gaps';
import { linesOf, reignAt } from '../model/log';
import { shared } from '../model/sentences';
import { isNamed } from '../model/system';
import { blamingTimeouts } from './findings';
import type { Lines, Seen } from './lines';
import { hasRunOn, isClosing, isOwnDoing, stopOf, whyClosed } from './losses';
import { type Members, readTimeoutMs } from './members';
import { say } from './say';

export const told = (kind: string, values: Said['says']['values'], event: Seen): Said => ({
  kind,
  says: say(`story.${kind}`, values),
  because: say(`story.${kind}.because`, values),
  proof: known(linesOf(event)),
});

/** An election of etcd is over in a few milliseconds. */
export const latencyMs = 1;

const positionText = ([term, index]: Position): string => `${term}:${index}`;

/** In the order of the lines, because a line with whole seconds can have the same time as the start before it. */
export function momentsOf(whole: Lines, members: Members, reigns: readonly Reign[]): readonly Moment[] {
  const { nameOf, inside: log } = members;
  const ofMembers = new Set(log.events);
  const firstCampaigns = new Set(campaignsOf(log).map(([first]) => first));
  const ofEvent = (event: Seen): readonly Moment[] => {
    const { at, by: id } = event;
    const name = nameOf(id);
    switch (event.kind) {
      case 'conflict':
        return isNamed(id)
          ? [{ at, id, said: told('drops', { name, index: String(event.index) }, event), isDrop: true }]
          : [];
      case 'misses':
        return isNamed(id) && isLasting(event, log) ? [unreached(at, event.whom, linesOf(event))] : [];
      case 'loaded':
        return [{ at, id, change: { position: positionText(event.position) } }];
      case 'campaigns':
        return [
          {
            at,
            id,
            change: becomes('looking', null, name),
            ...(firstCampaigns.has(event) && { said: told('campaigns', { name }, event) }),
          },
        ];
      case 'asks':
        return [
          { at, id, change: { position: positionText(event.own) } },
          { at: at + latencyMs, id, sent: { to: event.peer, token: tokenOf('ballot', name) } },
        ];
      case 'answers':
        return ofAnswer(event, members);
      // With whole seconds, a follower's line can begin the reign before the leader's own campaign.
      case 'leads':
        return [{ at, id, change: becomes('leads', event.term) }];
      case 'knowsLeader':
        return event.peer === id ? [] : [{ at, id, change: becomes('follows', event.term, nameOf(event.peer)) }];
      case 'lostLeader':
        // A vote comes first, and must stay on the card.
        return log.of(id, at - 100, at).some(({ kind }) => kind === 'campaigns' || kind === 'answers')
          ? []
          : [{ at, id, change: becomes('looking') }];
      case 'stepsDown':
        return [{ at, id, change: becomes('looking'), said: told('stepsDown', { name }, event) }];
      case 'loses':
        return reignAt(reigns, at)?.id === event.peer ? [] : ofLoss(event, log, members);
      case 'reaches':
        return ofContact(event, log, reigns);
      default:
        return [];
    }
  };
  const withLines = (event: Seen): readonly Moment[] =>
    ofEvent(event).map((moment) => {
      const { at, id, change, said } = moment;
      if (change?.role === undefined) return moment;
      // A member takes part in a handover while it shuts down.
      if (isStopping(event, log)) return { at, id, ...(said && { said }) };
      return said || moment.lines ? moment : { at, id, change, lines: linesOf(event) };
    });
  return [
    ...whole.events.flatMap((event) => {
      if (event.kind === 'start' || event.kind === 'stops') return startOrStop(event, members);
      return ofMembers.has(event) ? withLines(event) : [];
    }),
    // Only a member without a log needs this. The others say themselves what they did.
    ...blamingTimeouts(log, members).flatMap((event) => {
      const { at, peer: id } = event;
      const change = becomes('silent', reignAt(reigns, at)?.epoch);
      return log.byServer.has(id) ? [] : [{ at: at - readTimeoutMs, id, change, lines: linesOf(event) }];
    }),
  ];
}

/** These are told for removed members too, which keep that role. A finding tells a forced start. */
function startOrStop(event: Seen<'start' | 'stops'>, { nameOf, removalAt }: Members): Moment {
  const { at, by: id } = event;
  const [kind, role] = event.kind === 'start' ? (['starts', 'starting'] as const) : (['stops', 'stopped'] as const);
  const said = told(kind, { name: isNamed(id) ? nameOf(id) : 'nameless' }, event);
  const isForced = event.kind === 'start' && event.how === 'forced';
  return {
    at,
    id,
    lines: said.proof.lines,
    ...(!removalAt(id, at) && { change: becomes(role) }),
    ...(!isForced && { said }),
  };
}

/** A leader that finds no successor takes this long to shut down. */
const stoppingMs = 30_000;

function isStopping({ by, at }: Seen, log: Lines): boolean {
  const stop = log.all('stops', at - stoppingMs, at).findLast((event) => event.by === by);
  return stop !== undefined && isNamed(by) && !log.all('start', stop.at, at).some((event) => event.by === by);
}

/** Whether a member misses its peer to the end of its log, and is not cut off or restarted itself. */
function isLasting({ by, at, whom }: Seen<'misses'>, log: Lines): boolean {
  const isOver = (event: Seen): boolean =>
    event.kind === 'reaches' ? event.peer === whom : ['start', 'campaigns', 'stepsDown'].includes(event.kind);
  return (
    !log.of(by, at, at + 3_600_000).some(isOver) &&
    !log.all('reaches', at).some((event) => event.by === by && isOver(event))
  );
}

function ofAnswer(event: Seen<'answers'>, { nameOf }: Members): readonly Moment[] {
  const { at, by: id, peer, answer, isPre, own, theirs } = event;
  const position = positionText(own);
  if (answer === 'ignored') return [{ at, id, change: { position } }];
  const sent = {
    at: at + latencyMs,
    id,
    sent: { to: peer, token: answer === 'cast' ? tokenOf('vote', 'Yes') : tokenOf('veto', 'No') },
  };
  if (answer === 'cast')
    return [{ at, id, change: { position, ...(!isPre && becomes('looking', null, nameOf(peer))) } }, sent];
  const isNewer = (own[0] - theirs[0] || own[1] - theirs[1]) > 0;
  const values = { name: nameOf(id), peer: nameOf(peer), own: position, theirs: positionText(theirs) };
  return [{ at, id, change: { position }, ...(isNewer && !isPre && { said: told('refuses', values, event) }) }, sent];
}

/** A new connection that lasts shows that a member runs again. It does not show its role. */
function ofContact(event: Seen<'reaches'>, log: Lines, reigns: readonly Reign[]): readonly Moment[] {
  const { at, by, peer } = event;
  const reign = reignAt(reigns, at);
  const isLeader = reign?.id === peer && (reign.ending?.at ?? Infinity) >= at;
  if (isLeader || log.all('misses', at, at + 1000).some((each) => each.by === by && each.whom === peer && each.at > at))
    return [];
  const moment = { at, id: peer, change: becomes('unknown'), lines: linesOf(event) };
  if (!log.byServer.has(peer)) return [moment];
  // Its own log tells its start, unless that log has ended or the clocks disagree.
  return [{ ...moment, onlyAfter: ['closed'] }, ...(hasEndedWithStop(peer, at, log) ? [moment] : [])];
}

const hasEndedWithStop = (id: string, time: number, log: Lines): boolean =>
  time > log.endOf(id) &&
  log.of(id, log.endOf(id) - stoppingMs).findLast(({ kind }) => kind === 'stops' || kind === 'start')?.kind === 'stops';

/** Closed connections and a log that stops show a member gone. */
function ofLoss(event: Seen<'loses'>, log: Lines, { nameOf }: Members): readonly Moment[] {
  const { at, peer } = event;
  const since = at - 2 * readTimeoutMs;
  const returned = log.all('reaches', since, at - 1).findLast((each) => each.peer === peer && !log.byServer.has(peer));
  const isFirst =
    log
      .all('loses', returned?.at ?? since, at)
      .find((each) => each.peer === peer && !isOwnDoing(each, log) && !hasRunOn(each, log)) === event;
  if (!isFirst || !isClosing(event, log)) return [];
  const said = {
    kind: 'closed',
    says: shared('ended.closed', { name: nameOf(peer) }),
    because: whyClosed(event, log),
    proof: known(linesOf(event, stopOf(event, log))),
  };
  return [{ at, id: peer, said, ...(!stopOf(event, log) && { change: becomes('closed') }) }];
}

/** For each time in which a member campaigned and heard of no leader: its attempts. */
function campaignsOf(log: Lines): readonly (readonly Seen[])[] {
  return [...log.byServer.values()].flatMap((events) => {
    const runs: Seen[][] = [[]];
    for (const event of events) {
      // A vote for another candidate delays its own next attempt.
      if (event.kind === 'campaigns' || (event.kind === 'answers' && runs.at(-1)?.length)) runs.at(-1)?.push(event);
      else if (event.kind === 'knowsLeader' || event.kind === 'leads' || event.kind === 'start') runs.push([]);
    }
    return runs;
  });
}

/** A candidate tries again within two timeouts. If the logs lack that limit, it can well be 5 s. */
export function searchesOf(log: Lines, { timeoutMs }: Members): readonly Search[] {
  const pauseMs = Math.max(12_000, 3 * timeoutMs);
  return campaignsOf(log).flatMap((events) =>
    searchesIn(
      events.map((event) => ({ event, pauseMs })),
      ({ kind }) => kind === 'campaigns',
    ),
  );
}

export const disksOf = (log: Lines): readonly Disk[] =>
  log.events.flatMap((event) => {
    const diskOf = (id: string, position: Position): Disk => ({ id, at: event.at, epoch: position[0], position });
    if (event.kind === 'answers') return [diskOf(event.by, event.own), diskOf(event.peer, event.theirs)];
    if (event.kind === 'asks') return [diskOf(event.by, event.own)];
    return event.kind === 'loaded' ? [diskOf(event.by, event.position)] : [];
  });
