import type { Claim, Tally } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { oncePer } from '../../../../engine/kernel/once-per';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { majority } from '../../../shared/quorum';
import { sendersTo } from '../../../shared/upcoming';
import { neededNote, tieTally } from '../../../shared/vote-tallies';
import { entryAt, lastIndex, termAt } from '../../model/log';
import type { Members } from '../../model/members';
import type { RaftMessage } from '../../model/messages';
import { holds } from '../../model/rules';
import type { Raft, RaftContext } from '../../model/state';
import { contextOf, leaders, membersOf, type Server, stableOf, stateOf, termOf } from '../cluster';
import { entryName } from './entry-name';
import { type Event, isOneLeaderATerm } from './event';
import { areEnough, areLinked, committedIn, disksWith, overviewOf, reachesMajority } from './overview';
import { amongVoters, finding, say } from './say';

/** What the servers count: votes for a candidate, and confirmed copies of the next entry to commit. */
export function tallies(world: World<Raft>): readonly Tally[] {
  return [...votes(world), ...copies(world)];
}

/**
 * What the page shows first: the leading candidate, or a tie. Candidates that reach no majority come last, because nothing depends
 * on them.
 */
export const tallySheet = oncePer((world: World<Raft>): readonly Tally[] => {
  const all = tallies(world);
  const able = all.filter((tally) => tally.slot !== null || canWin(world, tally));
  const sheet = [...able, ...all.filter((tally) => !able.includes(tally))];
  if (sheet[0]?.slot !== null) return sheet;
  const first = leading(world, rivalsIn(world));
  return [first, ...sheet.filter(({ by }) => by !== first.by)];
});

const canWin = (world: World<Raft>, { by }: Tally): boolean => by !== 'nobody' && reachesMajority(world, by);

/**
 * The votes that matter now: those in the newest term, and in the term of the server that has asked last. Answers to a question
 * before an election are no votes: a server can say yes to several. They count only while nobody asks for votes.
 */
export function rivalsIn(world: World<Raft>): readonly Tally[] {
  const all = votes(world);
  const able = all.filter((tally) => canWin(world, tally));
  const asking = able.length > 0 ? able : all;
  const newest = Math.max(...asking.map((tally) => termAsked(world, tally)));
  const last = all.toSorted((a, b) => askedAt(world, b) - askedAt(world, a))[0];
  const terms = [newest, ...(last === undefined ? [] : [termAsked(world, last)])];
  const rivals = all.filter((tally) => terms.includes(termAsked(world, tally)));
  const candidates = rivals.filter((tally) => !asksFirst(askerIn(world, tally)));
  return candidates.length > 0 ? candidates : rivals;
}

const asksFirst = (server: Server | undefined): boolean => stateOf(server) === 'preCandidate';

const askerIn = ({ processes }: World<Raft>, { by }: Tally): Server | undefined =>
  processes.find(({ id }) => id === by);

function termAsked(world: World<Raft>, tally: Tally): number {
  const server = askerIn(world, tally);
  // Before an election, a server asks about the next term.
  return server === undefined ? 0 : termOf(server) + (asksFirst(server) ? 0.5 : 0);
}

/** A candidate starts its election timeout when it asks. */
function askedAt(world: World<Raft>, tally: Tally): number {
  const server = askerIn(world, tally);
  return isRunning(server) ? (server.timers.electionTimeout?.startedAt ?? 0) : 0;
}

/** The tally of the candidate that is ahead, with a note about its rivals, or a tie. */
function leading(world: World<Raft>, rivals: readonly Tally[]): Tally {
  const votesFor = ({ quorums }: Tally): number =>
    new Set(quorums.flatMap(({ have }) => have.map(({ id }) => id))).size;
  // The page has just said who asked last.
  const order = (a: Tally, b: Tally): number => votesFor(b) - votesFor(a) || askedAt(world, b) - askedAt(world, a);
  const [first, ...others] = rivals.toSorted(order) as [Tally, ...Tally[]];
  if (others.length === 0) return first;
  // Without this note, its voter would seem to vote twice.
  const [oldVote] = rivals.flatMap((tally) => oldVoteFor(world, askerIn(world, tally)) ?? []);
  // A server can say yes to several pre-votes, so those never split.
  const tie = asksFirst(askerIn(world, first))
    ? null
    : tieTally(rivals.map(votesFor), oldVote ?? neededNote(first.quorums));
  const name = others.map(({ of }) => String(of.values.name));
  return tie ?? { ...first, note: oldVote ?? say('tally.others', { name, count: name.length }) };
}

const votes = oncePer((world: World<Raft>): readonly Tally[] => {
  const [winner] = leaders(world).flatMap((id) => processOf(world, id) ?? []);
  return world.processes.flatMap((server) => {
    const context = contextOf(server);
    if (context?.role.type !== 'candidate') return [];
    const hasLost = stateOf(server) === 'candidate' && winner !== undefined && termOf(winner) >= context.stable.term;
    if (hasLost && isOneLeaderATerm(world) && !isLatecomer(server, winner)) return [];
    const { role, stable } = context;
    const have = world.processes.map(({ id }) => id).filter((id) => role.votes[id] === true);
    const isFirst = asksFirst(server);
    const isWriting = !isFirst && !have.includes(server.id) && server.disk.stable.term < stable.term;
    const coming = sendersTo(world, server.id, (message) =>
      isFirst
        ? message.type === 'PreVoteReply' && message.granted && message.term === stable.term + 1
        : willCount(context, message),
    );

    const against = world.processes.map(({ id }) => id).filter((id) => role.votes[id] === false);
    const oldVote = oldVoteFor(world, server);
    const of = say(isFirst ? 'tally.asksFirst' : 'tally.votes', { name: nameIn(world, server.id) });
    const count = counted(
      world,
      context.stable.log.memberships.at(-1)?.members,
      { have, coming, against, showsAllComing: true },
      (id) => {
        const voter = processOf(world, id);
        if (against.includes(id)) return finding('why.refused', { name: nameIn(world, id) });
        if (!isRunning(voter)) return finding('why.down', { name: nameIn(world, id) });
        if (!areLinked(world, id, server.id)) return finding('why.cut', { name: nameIn(world, id) });
        const { hearsLeader, leader } = voter.state.context;
        if (hearsLeader && leader === null) return finding('why.lease', { name: nameIn(world, id) });
        const { votedFor, term } = stableOf(voter);
        return !isFirst && votedFor !== null && votedFor !== server.id && term === stable.term
          ? finding('why.votedOther', { name: nameIn(world, id), other: nameIn(world, votedFor) })
          : finding('why.silent', { name: nameIn(world, id) });
      },
    );
    return [
      {
        of,
        by: server.id,
        slot: null,
        value: null,
        era: 'vacant',
        note:
          oldVote ?? (isWriting ? say('tally.writing', of.values) : count.enough ? null : neededNote(count.quorums)),
        ...count,
      } satisfies Tally,
    ];
  });
});

/** A leader forgets its votes, so only the step in which it wins has them. Next it counts the entry that begins its term. */
export function winningVotes({
  step,
  world,
  actor,
}: Omit<Event, 'past'>): Pick<Claim, 'finishedTally' | 'countedSlot'> {
  const have = step.effects.flatMap((effect) =>
    effect.type === 'because' && effect.rule === 'majority-voted' ? (effect.facts.voters as readonly ProcessId[]) : [],
  );
  const count = counted(world, membersOf(world, actor), { have, coming: [] }, (id) =>
    finding('why.silent', { name: nameIn(world, id) }),
  );
  // A rule of the user can elect a server without a majority.
  if (!count.enough) return {};
  const of = say('tally.votes', { name: nameIn(world, actor) });
  return {
    finishedTally: { of, by: actor, slot: null, value: null, era: 'vacant', note: null, ...count },
    countedSlot: lastIndex(stableOf(processOf(world, actor) as Server).log) - 1,
  };
}

interface Voters {
  readonly arrived: readonly ProcessId[];
  readonly coming: readonly ProcessId[];
}

/** The votes in the tally of a candidate, which its card and the sentences count too. Null if it has no tally. */
export function votersFor(world: World<Raft>, candidate: ProcessId): Voters | null {
  const given = votes(world)
    .find(({ by }) => by === candidate)
    ?.quorums.flatMap(({ have }) => have);
  if (given === undefined) return null;
  const idsOf = (isComing: boolean): readonly ProcessId[] => [
    ...new Set(given.filter(({ coming }) => coming === isComing).map(({ id }) => id)),
  ];
  return { arrived: idsOf(false), coming: idsOf(true) };
}

/** Names a voter whose vote from an older term is on its way, and will count. */
function oldVoteFor(world: World<Raft>, candidate: Server | undefined): Sentence | null {
  const context = contextOf(candidate);
  if (context === null || asksFirst(candidate)) return null;
  const [old] = sendersTo(
    world,
    context.self,
    (message) => willCount(context, message) && message.term < context.stable.term,
  );
  return old === undefined ? null : say('tally.oldVote', { name: nameIn(world, old) });
}

/** It has asked for votes although the term had its leader. The page has just said so, and must show why it does not win. */
const isLatecomer = (candidate: Server, leader: Server): boolean =>
  isRunning(candidate) &&
  isRunning(leader) &&
  termOf(candidate) === termOf(leader) &&
  Number(candidate.timers.electionTimeout?.startedAt) > Number(leader.timers.heartbeat?.startedAt);

/** A late vote of an older term is worth nothing. */
const willCount = ({ stable, rulesOff }: RaftContext, message: RaftMessage): boolean =>
  message.type === 'Vote' &&
  message.granted &&
  (message.term === stable.term || !holds(rulesOff, 'votes-of-this-term'));

function copies(world: World<Raft>): readonly Tally[] {
  const overview = overviewOf(world);
  const { leader, members } = overview;
  if (leader === null || leader.context.role.type !== 'leader') return [];
  const { stable, durable, commitIndex, role } = leader.context;
  const isOldAt = (index: number): boolean => (termAt(stable.log, index) ?? stable.term) < stable.term;
  // A new leader does not know which entries are committed, but they are.
  let index = Math.max(commitIndex, committedIn(overview, stable.log)) + 1;
  // Only the last entry of older terms matters, because a server that has it also has the others.
  while (isOldAt(index) && isOldAt(index + 1)) index++;
  const isOld = isOldAt(index) && !world.setup.rulesOff.includes('commits-own-term');
  // The page says that a majority has the old entry. No answer can commit it, so the tally counts disks.
  const disks = isOld ? disksWith(world, stable.log, index) : [];
  const isOnDisks = isOld && areEnough(members, disks);
  // Until then, it shows what the leader counts: its own first entry.
  if (isOld && !isOnDisks) index++;
  const term = termAt(stable.log, index);
  if (index > lastIndex(stable.log) || term === null) return [];
  const own = lastIndex(durable.log) >= index ? [leader.id] : [];
  const have = [
    ...own,
    ...Object.entries(role.peers).flatMap(([id, { match }]) => (match >= index ? [Number(id)] : [])),
  ];
  const coming = sendersTo(world, leader.id, (message) => message.type === 'Appended' && message.match >= index);
  const copied = isOnDisks ? { have: disks, coming: [] } : { have: have as ProcessId[], coming };
  const count = counted(world, members, copied, (id) =>
    finding(
      !isRunning(processOf(world, id)) ? 'why.down' : areLinked(world, id, leader.id) ? 'why.noCopy' : 'why.cut',
      {
        name: nameIn(world, id),
      },
    ),
  );
  return [
    {
      ...{
        of: say(isOnDisks ? 'tally.disks' : 'tally.copies', entryName(entryAt(stable.log, index)?.command, term)),
        by: leader.id,
        slot: index - 1,
        value: null,
        era: term,
      },
      note: isOnDisks ? say('tally.over', { term }) : null,
      ...count,
      enough: count.enough && !isOnDisks,
    },
  ];
}

interface Count {
  readonly have: readonly ProcessId[];
  /** Whose answer is on its way. */
  readonly coming: readonly ProcessId[];
  /** Who has said no. */
  readonly against?: readonly ProcessId[];
  readonly showsAllComing?: true;
}

/** One quorum, or two while the members change. */
function counted(
  { processes }: World<Raft>,
  members: Members | undefined,
  { have, coming, against = [], showsAllComing }: Count,
  why: (id: ProcessId) => Tally['quorums'][number]['missing'][number]['why'],
): Pick<Tally, 'enough' | 'quorums'> {
  if (members === undefined) return { enough: false, quorums: [] };
  const { voters, outgoing } = members;
  const lists = outgoing.length === 0 ? [voters] : [outgoing, voters];
  const names = outgoing.length === 0 ? [null] : [say('quorum.old'), say('quorum.new')];
  // The page has named the voters in the order of their votes, and shows only as many as are needed.
  const all = [...new Set([...have, ...coming])];
  return {
    enough: areEnough(members, have),
    quorums: lists.map((ids, i) => ({
      name: names[i] ?? null,
      need: majority(ids.length),
      ...amongVoters(processes, ids),
      ...(showsAllComing && { showsAllComing }),
      have: all.filter((id) => ids.includes(id)).map((id) => ({ id, coming: !have.includes(id) })),
      missing: ids.filter((id) => !all.includes(id)).map((id) => ({ id, why: why(id), refuses: against.includes(id) })),
    })),
  };
}
