import { type Cell, lifeOf, type Place } from '../../../../engine/contract/story';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { laneLabel } from '../../../shared/lane-label';
import { placeCache, plainPlace } from '../../../shared/story';
import { writeIn } from '../../model/commands';
import { agreeAt, entryAt, type Log, lastIndex, lastPosition, newestMembership, termAt } from '../../model/log';
import { isVoter, type Members, votersOf } from '../../model/members';
import type { Raft } from '../../model/state';
import { contextOf, membersOf, type Server, stableOf, stateOf } from '../cluster';
import { entryName, writeText } from './entry-name';
import { committedIn, learnedBy, type Overview, overviewOf } from './overview';
import { say } from './say';
import { dataAfter } from './session-claims';
import { showsLists } from './two-lists';

const shownCells = 8;
/** More cards have no room for a counter. */
const wideCards = 3;

const cached = placeCache<Raft>();

export function place(server: Server, world: World<Raft>): Place {
  const overview = overviewOf(world);
  // With two lists, none is the cluster's.
  const own = membersOf(world, server.id);
  const hasLists = showsLists(world);
  const shared = hasLists ? own : overview.members;
  const group = hasLists || isVoter(shared, server.id) ? '' : 'others';
  const committed = committedIn(overview, stableOf(server).log);
  const called = calledIn(own, shared, server);
  const outside = [committed, overview.stale.includes(server.id), group, called];
  return cached(server, outside, () => ({
    ...plainPlace,
    group,
    called: called && say(`called.${called}`),
    ...placeNow(server, world, overview, committed),
  }));
}

/** A server acts by the members in its own log, and those can differ from the cluster's. Null for an undisputed voter. */
function calledIn(own: Members, shared: Members, { id }: Server) {
  if (isVoter(shared, id)) return own.learners.includes(id) ? 'learner' : null;
  // A removed server may never hear of that.
  if (!shared.learners.includes(id)) return 'outside';
  return isVoter(own, id) ? 'ownVoter' : 'learner';
}

function placeNow(server: Server, world: World<Raft>, overview: Overview, committed: number): Partial<Place> {
  const { term, votedFor } = server.disk.stable;
  // The page already speaks of the new term while the disk still writes it.
  const { term: next, votedFor: vote } = stableOf(server);
  const isWriting = next > term;
  const isSaved = !isWriting && vote === votedFor;
  // A crash can lose a vote that another server has counted. The vote of a candidate for itself would only flicker.
  const isShown = vote !== null && (isSaved || vote !== server.id);
  const voted = isShown ? [isSaved ? say('kept.voted', { voted: nameIn(world, vote) }) : say('kept.voting')] : [];
  return {
    ...standing(server, world, overview),
    ...(isShown && showsVote(server, world) && { stance: [say('stance.votes', { leader: nameIn(world, vote) })] }),
    life: lifeOf(server),
    kept: [
      say('kept.term', { term: isWriting ? `${term} → ${next}` : term }),
      ...(showsLists(world) ? [listOn(server, world)] : voted),
    ],
    ...((isWriting || (showsLists(world) && isListUnsaved(server, world))) && { hasArrow: true }),
    logName: say('block.row'),
    ...cellsOf(server, committed, world),
  };
}

/** Whether the vote of a server is still news: its disk does not have it yet, or the election is open. */
export function showsVote(server: Server, world: World<Raft>): boolean {
  const [saved, { term, votedFor }] = [server.disk.stable, stableOf(server)];
  return votedFor !== null && (term > saved.term || votedFor !== saved.votedFor || awaitsWinner(server, world));
}

/** Whether a follower has voted since its start for a server that still wants to lead, and has not heard yet who has won. */
function awaitsWinner(server: Server, { setup, processes }: World<Raft>): boolean {
  const { term, votedFor, log } = stableOf(server);
  const atStart = (server.earlier?.disk ?? setup.processes.find(({ id }) => id === server.id))?.stable;
  const isOld = atStart?.term === term && atStart.votedFor === votedFor;
  const isOpen = contextOf(server)?.leader === null && lastPosition(log).term < term;
  const isStanding = processes.some(
    (each) => each.id === votedFor && each.status === 'up' && stateOf(each) !== 'follower',
  );
  return stateOf(server) === 'follower' && isStanding && isOpen && !isOld;
}

/** If a log ends with an increment, the value of its key so far. Otherwise `none`. The entries do not show how often a server has executed it. */
export function counterOn(server: Server, world: World<Raft>): string {
  const { log } = stableOf(server);
  const command = entryAt(log, lastIndex(log))?.command;
  return world.processes.length <= wideCards && writeIn(command)?.type === 'increment'
    ? dataAfter(world, server.id, command)
    : 'none';
}

/** The voters that a server counts. A narrow card has no room for both these and its vote. */
const listOn = (server: Server, world: World<Raft>): Sentence =>
  say('kept.list', { voters: `${isListUnsaved(server, world) ? '→ ' : ''}${listIn(stableOf(server).log, world)}` });

const isListUnsaved = (server: Server, world: World<Raft>): boolean =>
  listIn(server.disk.stable.log, world) !== listIn(stableOf(server).log, world);

function listIn(log: Log, world: World<Raft>): string {
  const { outgoing, voters } = newestMembership(log).members;
  return [outgoing, voters]
    .map((ids) => ids.map((id) => nameIn(world, id)).join(' '))
    .filter(Boolean)
    .join(' + ');
}

function standing(server: Server, world: World<Raft>, overview: Overview): Partial<Place> {
  const context = contextOf(server);
  const { term } = stableOf(server);
  if (context === null) return { role: 'plain', era: term === 0 ? 'none' : term, stance: [] };
  const { role, leader } = context;
  const data = counterOn(server, world);
  const counter = data === 'none' ? [] : [{ id: 'story.plain', values: { text: data } }];
  const onLane = laneLabel('raft', term);
  if (role.type === 'leader')
    return overview.stale.includes(server.id)
      ? { role: 'stale', era: term, called: say('called.stale'), stance: [say('stance.stale')], onLane }
      : {
          role: 'leads',
          era: term,
          stance: [say('stance.leads'), ...counter],
          onLane: { ...onLane, ...say('lane.leads', { ...onLane.values, term }) },
        };
  if (role.type === 'candidate') {
    const votes = Object.values(role.votes).filter((granted) => granted).length;
    const stance = stateOf(server) === 'preCandidate' ? 'asksFirst' : 'asks';
    return { role: 'looking', era: 'vacant', stance: [say(`stance.${stance}`, { votes })] };
  }
  if (term === 0) return { role: 'follows', era: 'none', stance: [say('stance.waits')] };
  // A follower has the colour of its term, even before it hears who leads it.
  const stance =
    leader === null
      ? say('stance.waits')
      : say(data === 'none' ? 'stance.follows' : 'followsWith', { leader: nameIn(world, leader), data });
  return { role: 'follows', era: term, stance: [stance], onLane };
}

/**
 * Up to which entry a server knows that its log is committed. That is only in memory (figure 2 of the Raft paper), so a server that starts
 * does not know it. A dead one keeps the look that it had.
 */
export function knownTo(server: Server): number {
  const then = contextOf(server) === null ? (server.earlier ?? server) : server;
  return then.earlier === null ? learnedBy(server) : (contextOf(then)?.commitIndex ?? 0);
}

/** Committed entries are solid. A follower shows that only when its leader has told it. */
function cellsOf(server: Server, committed: number, world: World<Raft>): Pick<Place, 'cells' | 'earlier'> {
  const { log } = stableOf(server);
  const known = Math.min(committed, knownTo(server));
  const earlier = Math.max(log.base.index, lastIndex(log) - shownCells);
  const cells = Array.from({ length: lastIndex(log) - earlier }, (_, i): Cell => {
    const index = earlier + i + 1;
    const term = termAt(log, index) ?? 0;
    const command = entryAt(log, index)?.command;
    const write = writeIn(command);
    const voters = command?.type === 'members' ? votersOf(command.members).map((id) => nameIn(world, id)) : [];
    return {
      slot: index - 1,
      label: String(term),
      era: term,
      where: agreeAt(server.disk.stable.log, log, index) ? 'disk' : 'memory',
      committed: index <= known,
      called: {
        ...say('block', {
          ...entryName(command, term),
          voters: voters.join(' '),
          ...(command?.type === 'session' && { kind: 'session' }),
        }),
        listId: 'raft.story.block.full',
        quoteId: 'raft.check.block',
      },
      ...(write === null ? {} : { writes: writeText(write) }),
    };
  });
  // The server has dropped these, but its disk still has them.
  const saved = server.disk.stable.log;
  const erased = Array.from({ length: lastIndex(saved) - earlier }, (_, i) => earlier + i + 1).flatMap(
    (index): Cell[] => {
      const term = termAt(saved, index);
      if (term === null || agreeAt(saved, log, index)) return [];
      return [{ slot: index - 1, label: String(term), era: term, where: 'missing', committed: false }];
    },
  );
  return { cells: [...erased, ...cells].sort((a, b) => a.slot - b.slot), earlier };
}
