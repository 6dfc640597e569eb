import type { Past, WhatIf } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { actorOf, arrivalIn, worldAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Step } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { ofTypes } from '../../../shared/faults/timeouts';
import { unusual } from '../../../shared/key-sentences';
import { about } from '../../../shared/story';
import { isWrite } from '../../model/commands';
import { entryAt, hasEntry, membersIn } from '../../model/log';
import { everyone } from '../../model/members';
import type { Raft } from '../../model/state';
import { contextOf, leaders, membersOf, type Server, stableOf, termOf } from '../cluster';
import { entryName } from './entry-name';
import type { Event } from './event';
import { lacksOlderEntry } from './first-disks';
import type { Claim } from './kinds';
import { areEnough, areLinked, haveSameVoters, reachedBy } from './overview';
import { claimOf, fact, say, saying } from './say';
import { positionOfRequest } from './stale-read';

// What the story says after a server has started with its own list of voters.

export const isForced = ({ processes }: World<Raft>): boolean => processes.some(({ disk }) => disk.voters !== null);

const lists = (world: World<Raft>, id: ProcessId, other: ProcessId): boolean =>
  everyone(membersOf(world, id)).includes(other);

/** How many confirmed writes the log of a server lacks, with the first and the last of them. */
function lackedBy(past: Past<Raft>, world: World<Raft>, id: ProcessId): Facts {
  const { log } = stableOf(processOf(world, id) as Server);
  const names = toArray(world.requests).flatMap((asked) => {
    const { request, outcome } = asked;
    if (!isWrite(request) || outcome === null || outcome.type === 'lost' || outcome.result.error !== null) return [];
    const place = positionOfRequest(past, asked);
    const isKept = !place || place.index <= log.base.index || hasEntry(log, { ...place, command: request });
    return isKept ? [] : [String(entryName(request, place.term).entry)];
  });
  return {
    lacks: names.length,
    first: names[0] ?? '',
    entry: names.at(-1) ?? '',
    ...(lacksOlderEntry(past, log) && { lacksOlder: true }),
  };
}

/** The act, and what the operator has risked with it. */
export function toldForced(past: Past<Raft>, id: ProcessId): Partial<Claim> {
  const { world } = past.head;
  return {
    ...saying('forced', id, { name: nameIn(world, id), count: membersOf(world, id).voters.length }),
    because: unusual(fact('because.forced', lackedBy(past, world, id))),
    isKey: true,
  };
}

/** A leader has committed the entry that repeats its forced list. */
export function goesOn({ past, world, actor }: Event, index: number): Claim | null {
  const context = contextOf(processOf(world, actor));
  const [before, now] = context?.stable.log.memberships.slice(-2) ?? [];
  if (context?.role.type !== 'leader' || now?.index !== index || !before?.isForced) return null;
  const listed = everyone(now.members);
  const others = world.processes.filter(
    ({ id }) => !listed.includes(id) && everyone(membersOf(world, id)).includes(id),
  );
  if (!haveSameVoters(before.members, now.members) || others.length === 0) return null;
  const lacked = lackedBy(past, world, actor);
  const because = unusual(
    lacked.lacks === 0 ? fact('because.goesOn', lacked.lacksOlder ? lacked : {}) : fact('because.forced', lacked),
  );
  const more = { because, about: about(actor), isKey: true, next: ifReturn(world, listed, others) };
  return claimOf('goesOn', actor, { name: nameIn(world, actor) }, more);
}

/** The old servers can make a cluster of their own only if they are a majority of their list. */
function ifReturn(world: World<Raft>, listed: readonly ProcessId[], others: readonly Server[]): WhatIf | null {
  const names = (ids: readonly ProcessId[]): string => ids.map((id) => nameIn(world, id)).join(' ');
  const old = others.map(({ id }) => id);
  if (others.some(isRunning) || !others.some((each) => areEnough(membersIn(stableOf(each).log), old))) return null;
  return {
    asks: say('ask.returnsApart'),
    commands: [`partition ${names(listed)} / ${names(old)}`, `start ${names(old)}`],
  };
}

/** Two leaders that do not hear of each other, each with its own majority. */
function rivalLeaders(world: World<Raft>): readonly [ProcessId, ProcessId] | null {
  const term = (id: ProcessId): number => termOf(processOf(world, id) as Server);
  const backers = (id: ProcessId): readonly ProcessId[] =>
    reachedBy(world, id).filter((each) => term(each) <= term(id));
  const able = (isForced(world) ? leaders(world) : []).filter((id) => areEnough(membersOf(world, id), backers(id)));
  const [one, other] = able.toSorted((a, b) => a - b);
  if (one === undefined || other === undefined) return null;
  // A leader sends only to the servers in its list.
  if (areLinked(world, one, other) && (lists(world, one, other) || lists(world, other, one))) return null;
  return backers(one).some((id) => backers(other).includes(id)) ? null : [one, other];
}

/** Once the logs have forked, a write counts only for the cluster of its leader. */
export function forkedCommit({ past, world, actor }: Event, index: number): Claim | null {
  const context = isForced(world) && past.violations.length > 0 ? contextOf(processOf(world, actor)) : null;
  const entry = context?.role.type === 'leader' ? entryAt(context.stable.log, index) : undefined;
  if (entry === undefined || !isWrite(entry.command)) return null;
  const values = { index, ...entryName(entry.command, entry.term) };
  return claimOf('committed', null, values, { about: about(actor), next: rivalLeaders(world) && ifHeals });
}

/** Whether a server with a forced list handles a message from a server that this list has left out. */
function hearsOutsider({ step, world, actor }: Event): boolean {
  const [from, listed] = [arrivalIn(step)?.from, processOf(world, actor)?.disk.voters];
  return from !== undefined && !!listed && !listed.includes(from) && !lists(world, actor, from);
}

/** Why a leader steps down, if its forced list has left out the server that deposes it. */
export const whyDeposed = (event: Event): Sentence | null =>
  hearsOutsider(event) ? unusual(fact('because.byForce.reached', { name: nameIn(event.world, event.actor) })) : null;

/** Whether a step can make a server follow a leader outside its forced list. It needs no replay. */
export function bringsOutsideLeader({ head }: Past<Raft>, step: Step<Raft>): boolean {
  const [actor, arrival] = [actorOf(step), arrivalIn(step)];
  if (actor === null || !arrival || !isFromLeader(arrival.message)) return false;
  return processOf(head.world, actor)?.disk.voters?.includes(arrival.from) === false;
}

const isFromLeader = ofTypes('AppendEntries', 'InstallSnapshot');

/** A server begins to follow a leader despite its forced list. That must not suggest that the act is harmless in etcd too. */
export function outsideLeaderClaim(event: Event): Claim | null {
  const { past, step, world, actor } = event;
  const leader = contextOf(processOf(world, actor))?.leader ?? null;
  if (leader === null || leader !== arrivalIn(step)?.from || !hearsOutsider(event)) return null;
  const before = contextOf(processOf(worldAt(past, step.index - 1), actor));
  // A leader that steps down has its own sentence.
  if (before?.leader === leader || before?.role.type === 'leader') return null;
  const values = { name: nameIn(world, actor), leader: nameIn(world, leader) };
  const count = processOf(world, actor)?.disk.voters?.length ?? 1;
  const because = unusual(fact('because.followsOutsider', { ...values, count }));
  return claimOf('followsOutsider', actor, values, { because, about: about(actor, leader), isKey: true });
}

const ifHeals: WhatIf = { asks: { id: 'story.ask.heals', values: {} }, commands: ['heal'] };

export function twoClusters(world: World<Raft>): Claim | null {
  const both = rivalLeaders(world);
  if (both === null) return null;
  const values = { name: nameIn(world, both[0]), other: nameIn(world, both[1]) };
  const more = { because: unusual(fact('because.twoClusters')), about: about(...both), isKey: true, next: ifHeals };
  return claimOf('twoClusters', null, values, more);
}

/** While two clusters accept writes, that says more than the property which they have broken. */
export function asTwoClusters(world: World<Raft>, alarm: Claim | null): Claim | null {
  const both = alarm && twoClusters(world);
  if (alarm === null || both === null) return alarm;
  return { ...alarm, says: both.says, because: both.because, about: both.about, entries: undefined, next: both.next };
}
