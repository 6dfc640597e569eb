import { type Contest, contestRows } from '../../../../engine/contract/contest';
import { lifeOf, type Past } from '../../../../engine/contract/story';
import { wordTerm } from '../../../../engine/contract/word-term';
import { unordered } from '../../../../engine/kernel/agenda';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { statedAs } from '../../../shared/proved';
import { about, claim, ifDies, news } from '../../../shared/story';
import { lastZxidOf } from '../../model/data/database';
import { isBetter } from '../../model/election/vote';
import type { Vote } from '../../model/messages';
import { isQuorum, quorumSize, weightOf } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { shortZxid, startsEpoch } from '../../model/zxid';
import { contextOf, deadLeaderOf, isLeaving, leaderKnownTo, logOf, placeOf, type Server, voteOf } from '../ensemble';
import { configIn, configOf } from '../voter-lists';
import { reportsWholeLog, restingOn, wholeLog } from './basis';
import { hasEnoughVotes } from './idle-votes';
import type { Claim } from './kinds';
import { whyMajority, withoutObservers } from './majority';
import { type Overtaken, overtakenBy } from './overtaken';
import { overturned } from './overturned';
import {
  beats,
  countsLog,
  isChosenBy,
  isCut,
  isFirst,
  type Lead,
  majoritySide,
  type Overview,
  overviewOf,
  reachesQuorum,
} from './overview';
import { whyBetterVoteLost, whyNewerLogLoses } from './rivals';
import { claimOf, fact, factClaim, say, surprisingFact } from './say';
import { syncClaim } from './sync-claims';
import { voteCause } from './vote-cause';

/** Whether the latest news is too old to end the election of this candidate, or to stay the headline while there is none. */
type IsNewsOld = (candidate?: ProcessId) => boolean;

/** What is true while no leader serves: whom the servers elect, and what the elected one still needs. */
export function electionClaim(past: Past<ZooKeeper>, isNewsOld?: IsNewsOld): Claim | null {
  const { world } = past.head;
  const overview = overviewOf(world);
  const lead = overview.leads.find(({ id, serves }) => !serves && id === overview.candidate);
  if (lead !== undefined) return establishing(past, lead, isNewsOld);
  // The winner's final wait is no news by itself.
  const isCounted = overview.candidate !== null && hasCounted(world, overview.candidate);
  return (
    (isCounted ? null : unledClaim(world, overview)) ??
    whyNobodyCanLead(world, overview) ??
    awaitedClaim(world, overview) ??
    unawareClaim(world, overview, isNewsOld) ??
    voting(past, overview, isNewsOld)
  );
}

/**
 * Servers follow one that does not lead yet, because the votes have reached it late or not at all. If messages pass only in one direction,
 * this lasts until they give up.
 */
function unledClaim(world: World<ZooKeeper>, { config, candidate }: Overview): Claim | null {
  const winner = candidate === null ? undefined : processOf(world, candidate);
  if (winner?.status !== 'up' || placeOf(winner)?.state !== 'LOOKING') return null;
  const followers = votersUp(world).filter((id) => isChosenBy(world, id, winner.id));
  if (followers.length === 0 || !isQuorum(config, votersUp(world))) return null;
  const values = { leader: nameIn(world, winner.id) };
  const because = hasCounted(world, winner.id)
    ? fact('because.counted', values)
    : (whyUncounted(world, [winner.id]) ?? say('because.unled', values));
  const told = claimOf('unled', winner.id, values, { because, about: about(winner.id, ...followers) });
  // With a list of its own, the winner may never count these votes.
  return statedAs('zookeeper.story.claim.onlyChosen', told);
}

/** None of these servers is in its final wait. Says why, if enough votes have reached one of them all the same. */
function whyUncounted(world: World<ZooKeeper>, ids: readonly ProcessId[]): Sentence | null {
  const hasEnough = (server: Server | undefined): boolean =>
    isRunning(server) && 'looking' in server.state.value && hasEnoughVotes(server.state.context);
  return ids.some((id) => hasEnough(processOf(world, id))) ? surprisingFact('countsLater') : null;
}

/** The election needs a server that waits for its disk: for its vote, or because the others still take it for their leader. */
function awaitedClaim(world: World<ZooKeeper>, { config, candidate }: Overview): Claim | null {
  const up = votersUp(world);
  const others = up.filter((id) => !isLeaving(processOf(world, id)));
  const isMissed = !isQuorum(config, others);
  const awaited = up.find((id) => !others.includes(id) && (isMissed || id === candidate));
  if (awaited === undefined) return null;
  const values = { name: nameIn(world, awaited), kind: isMissed ? 'vote' : 'leader' };
  return factClaim('awaitsDisk', awaited, values, { chapter: say('chapter.whoLeads'), about: about(awaited) });
}

/** The servers have elected one that stopped before it could lead, and try to connect to it. */
function unawareClaim(world: World<ZooKeeper>, { config, candidate }: Overview, isNewsOld?: IsNewsOld): Claim | null {
  const followers = config.voters.map((id) => processOf(world, id)).filter((server) => leaderKnownTo(server) !== null);
  const gone = leaderKnownTo(followers[0]);
  if (gone === null || processOf(world, candidate ?? gone)?.status === 'up') return null;
  // A last message of the winner can still move a follower on. The page must not fall back on older news then.
  return followers.every((server) => placeOf(server)?.phase === 'discovery') || isNewsOld?.()
    ? unanswered(world, gone)
    : null;
}

/** Says that the winner has stopped. Null if it has not. */
function unanswered(world: World<ZooKeeper>, winner: ProcessId): Claim | null {
  const says = whyUnanswered(world, winner);
  return (
    says && claim('unanswered', says, news, { actor: winner, because: fact('because.unaware'), about: about(winner) })
  );
}

/** A server tries to join a leader that has died, although another one serves by now. */
export function misledClaim(world: World<ZooKeeper>): Claim | null {
  for (const server of world.processes) {
    const dead = deadLeaderOf(world, server);
    if (dead === null) continue;
    const values = { name: nameIn(world, server.id), leader: nameIn(world, dead) };
    return factClaim('misled', server.id, values, { about: about(server.id, dead) });
  }
  return null;
}

function establishing(past: Past<ZooKeeper>, lead: Lead, isNewsOld?: IsNewsOld): Claim | null {
  const { world } = past.head;
  const obstacle = whyUnanswered(world, lead.id) ?? whyOutOfReach(world, lead.id);
  const synced = obstacle === null ? syncClaim(past, lead) : null;
  if (synced !== null) return synced;
  // The first promises are no news, so this claim goes on as it was. Later ones stay the headline until something follows.
  const isPromised = placeOf(processOf(world, lead.id))?.phase === 'synchronization' && !isFirst(lead);
  if (isPromised && obstacle === null && isNewsOld?.() === false) return null;
  const values = { name: nameIn(past, lead.id), needs: isPromised ? 'log' : servesAtOnce(past) ? 'promise' : 'both' };
  const joiner = isPromised ? votersUp(world).findLast((id) => isChosenBy(world, id, lead.id)) : undefined;
  if (joiner !== undefined && obstacle === null && !isCut(world, joiner, lead.id)) {
    const more = { because: fact('because.elected', values), about: about(joiner, lead.id) };
    return claimOf('joins', joiner, { name: nameIn(past, joiner), leader: values.name }, more);
  }
  const late = isPromised ? null : whyBetterVoteLost(world, lead);
  return claimOf('elected', lead.id, values, {
    because: obstacle ?? late ?? restingOn(['epoch-promise'], past.setup, fact('because.elected', values)),
    chapter: isFirst(lead) || isPromised ? null : say('chapter.newEpoch'),
    about: about(lead.id),
    next: ifDies(world, lead.id),
    terms: past.setup.config.groups === null ? [] : [wordTerm(say('term.groups'))],
  });
}

/** Says that an elected server reaches no quorum. It predicts nothing, because ACKs that were already sent still count. */
const whyOutOfReach = (world: World<ZooKeeper>, id: ProcessId): Sentence | null =>
  reachesQuorum(world, id, votersUp(world, configOf(world, id)))
    ? null
    : surprisingFact('outOfReach', { name: nameIn(world, id) });

/** Without this rule, a leader does not wait until a majority has its log. */
const servesAtOnce = ({ setup }: Past<ZooKeeper>): boolean => setup.rulesOff.includes('new-leader-quorum');

export const votersUp = (world: World<ZooKeeper>, { voters } = configIn(world)): readonly ProcessId[] =>
  voters.filter((id) => processOf(world, id)?.status === 'up');

/** Says that too few servers are up, or that too few can reach each other. */
export function whyNobodyCanLead(world: World<ZooKeeper>, { config }: Overview): Claim | null {
  const up = votersUp(world);
  const because =
    config.groups === null ? say('because.needsVotes', { need: quorumSize(config) }) : whyMajority(config);
  const more = { because, chapter: say('chapter.whoLeads') };
  const areEnough = isQuorum(config, up);
  if (areEnough && majoritySide(world, up)) return null;
  // At the start of a run, the other servers boot a moment later.
  if (unordered(world.agenda).some(({ type }) => type === 'boot')) return null;
  if (areEnough) return claimOf('noSide', null, {}, more);
  return world.processes.every(({ status }) => status !== 'up')
    ? claimOf('allDown', null, {}, { because: whatRemains(world) })
    : claimOf('tooFew', null, { up: up.length }, { ...more, about: about(...up) });
}

/** What the disks still have, now that all memory is gone. */
function whatRemains({ processes }: World<ZooKeeper>): Sentence {
  // `earlier` also has the disk as it was before somebody erased it.
  const disks = processes.flatMap(({ disk, earlier }) => [disk, earlier?.disk ?? disk]);
  const kept = Math.max(...disks.map(({ stable }) => lastZxidOf(stable)));
  const zxids = processes.flatMap(({ earlier }) =>
    earlier === null ? [] : toArray(logOf(earlier)).map(({ zxid }) => zxid),
  );
  const lost = [...new Set(zxids)].filter((zxid) => zxid > kept);
  const [first] = lost;
  return first === undefined
    ? say('because.allDown')
    : say('because.onNoDisk', { count: lost.length, zxid: shortZxid(first) });
}

function voting(past: Past<ZooKeeper>, overview: Overview, isNewsOld?: IsNewsOld): Claim | null {
  const { config, candidate, electors } = overview;
  const { world } = past.head;
  const chapter = say('chapter.whoLeads');
  const cast = electors.flatMap((id) => voteOf(processOf(world, id))?.leader ?? []);
  const backed = cast.filter((id, i) => cast.indexOf(id) < i);
  const exchange = factClaim('votes', null, {}, { chapter, about: about(...electors), backed });
  // If a situation ends and no other one follows, the page says the latest news again.
  const isLooking = votersUp(world).some((id) => placeOf(processOf(world, id))?.state === 'LOOKING');
  const otherwise = () => (isLooking && isNewsOld?.() ? exchange : null);
  if (candidate === null) return otherwise();
  const supporters = electors.filter((id) => voteOf(processOf(world, id))?.leader === candidate);
  const values = { name: nameIn(world, candidate) };
  const favourite = (): Claim | null =>
    unledClaim(world, overview) ?? best(world, electors, candidate, overtakenBy(past, candidate));
  // Once a server has counted the votes, the news says so. But a count is no news if another server still waits after an earlier one.
  if (isQuorum(config, supporters) && supporters.some((id) => hasCounted(world, id)))
    return (
      unanswered(world, candidate) ??
      outdated(world, supporters, candidate) ??
      (supporters.length > 1 && isNewsOld?.(candidate) ? favourite() : otherwise())
    );
  if (!isBrandNew(world) && isQuorum(config, supporters))
    return claimOf('enough', candidate, values, {
      because: whyUnanswered(world, candidate) ?? whyUncounted(world, supporters) ?? fact('because.notCounted'),
      ...{ chapter, about: about(...supporters) },
    });
  if (supporters.length > 1) return outdated(world, supporters, candidate) ?? favourite();
  // Until the first act, the opening already says so.
  return isBrandNew(world) && past.interventions.length === 0 ? null : exchange;
}

/**
 * A connection that opens again repeats its last message. So a server can vote for one that has followed another for a long time.
 */
function outdated(world: World<ZooKeeper>, supporters: readonly ProcessId[], candidate: ProcessId): Claim | null {
  const leader = leaderKnownTo(processOf(world, candidate));
  if (leader === null || leader === candidate) return null;
  const values = { name: nameIn(world, candidate), leader: nameIn(world, leader) };
  return factClaim('outdated', null, values, { chapter: say('chapter.whoLeads'), about: about(...supporters) });
}

/** Says that a candidate has stopped. Its votes still count, because the servers learn that only when they try to follow it. */
export function whyUnanswered(world: World<ZooKeeper>, candidate: ProcessId): Sentence | null {
  const life = lifeOf(processOf(world, candidate) as Server);
  return life === 'up' ? null : surprisingFact('unanswered', { candidate: nameIn(world, candidate), life });
}

/** What the servers start with. */
export function openingClaim(world: World<ZooKeeper>): Claim {
  const { voters } = world.setup.config;
  const last = voters[voters.length - 1] as ProcessId;
  const ends = new Set(
    world.processes
      .filter(({ id }) => voters.includes(id))
      .map(({ disk: { stable } }) => `${stable.currentEpoch} ${lastZxidOf(stable)}`),
  );
  const kind = isBrandNew(world) ? 'new' : ends.size === 1 ? 'equal' : 'differ';
  const values = { of: voters.length, ...withoutObservers(world.setup.config) };
  return claimOf(`start.${kind}`, null, values, {
    because:
      kind === 'equal' && weightOf(world.setup.config, last) === 0
        ? never(world, last)
        : fact(world.setup.config.variant === 'paper' ? 'because.paper' : openings[kind]),
    chapter: say('chapter.whoLeads'),
    about: about(...voters),
  });
}

const openings = { new: 'because.votes', equal: 'because.tie', differ: 'because.vote' } as const;

/** Whether no server has ever had a leader. */
export const isBrandNew = ({ processes }: World<ZooKeeper>): boolean =>
  processes.every(({ disk: { stable } }) => stable.currentEpoch === 0 && stable.history.length === 0);

/** Whether a server has seen a quorum of votes for its candidate. */
export function hasCounted(world: World<ZooKeeper>, id: ProcessId): boolean {
  const server = processOf(world, id);
  if (!isRunning(server)) return false;
  const { value } = server.state;
  // In a later phase, a server can still follow the leader of an earlier election.
  return 'looking' in value ? value.looking === 'finalizing' : placeOf(server).phase === 'discovery';
}

/** If the voters wait longer than this to repeat their votes, in milliseconds, the reader asks why nothing happens. */
const longWait = 800;

/** Says whose vote is the best, and why another one loses. Or why others do not know it: each wait is longer (`notTimeout` in ZooKeeper). */
export function best(
  world: World<ZooKeeper>,
  voters: readonly ProcessId[],
  candidate: ProcessId,
  overtaken?: Overtaken,
): Claim | null {
  const votes = voters.flatMap((id) => {
    const election = contextOf(processOf(world, id))?.election;
    return election === undefined ? [] : [election.proposal, election.initial];
  });
  const winner = votes.find(({ leader }) => leader === candidate);
  if (winner === undefined) return null;
  // If a vote can hide writes, equal votes do not mean equal logs.
  const isTie =
    reportsWholeLog(world.setup.rulesOff) &&
    losers(world, votes, winner).every(({ peerEpoch, zxid }) => peerEpoch === winner.peerEpoch && zxid === winner.zxid);
  const isSlow = voters.every((id) => {
    const election = contextOf(processOf(world, id))?.election;
    return election?.proposal.leader !== candidate || election.wait > longWait;
  });
  const values = { name: nameIn(world, candidate) };
  const isLateRival = (id: ProcessId): boolean =>
    id > candidate && !voters.includes(id) && !isCut(world, id, candidate);
  const contest = contestIn(world, votes, winner, overtaken);
  const overturn = overturned(world, winner, overtaken);
  return claimOf('best', candidate, values, {
    says: overturn?.says ?? { ...say('claim.best', values), listId: 'zookeeper.story.claim.favourite' },
    because:
      whyUnanswered(world, candidate) ??
      (voters.every((id) => isCut(world, id, candidate)) ? surprisingFact('candidateCut', values) : null) ??
      noWeight(world, votes, winner) ??
      overturn?.because ??
      whyNewerLogLoses(world, candidate) ??
      byEpoch(world, votes, winner) ??
      (isSlow ? surprisingFact('slowVotes') : (byEpochStart(winner, contest) ?? byOrder(world, isTie))),
    chapter: say('chapter.whoLeads'),
    about: about(candidate),
    next: ifDies(world, candidate),
    contest,
    isProvisional: isTie && votersUp(world).some(isLateRival),
    cause: voteCause(world, voters, { winner, loser: rivalOf(world, votes, winner, overtaken), contest }),
    terms: [say('term.epoch'), say('term.zxid')],
  });
}

function byOrder(world: World<ZooKeeper>, isTie: boolean): Sentence {
  if (world.setup.config.variant === 'paper') return fact('because.paper');
  if (!countsLog(world)) return say('because.byId');
  return isTie ? fact('because.tie') : restingOn(wholeLog, world.setup, fact('because.vote'));
}

/** A leader takes a zxid such as 2.0 when it begins to serve. So the larger zxid can belong to an equal log. */
const byEpochStart = ({ zxid }: Vote, contest: Contest | null): Sentence | null =>
  contest?.rows[1]?.decides && startsEpoch(zxid)
    ? fact('because.epochStart', { name: contest.winner, zxid: shortZxid(zxid) })
    : null;

/** The cards show a longer log that loses, so the general order of the criteria is not enough. */
function byEpoch(world: World<ZooKeeper>, votes: readonly Vote[], winner: Vote): Sentence | null {
  const loser = losers(world, votes, winner).find(
    ({ zxid, peerEpoch }) => zxid > winner.zxid && peerEpoch < winner.peerEpoch,
  );
  return loser && countsLog(world) ? surprisingFact('byEpoch', { loser: nameIn(world, loser.leader) }) : null;
}

/** A server with weight 0 never wins, so its vote can look better than the best one. */
function noWeight(world: World<ZooKeeper>, votes: readonly Vote[], winner: Vote): Sentence | null {
  const { config } = world.setup;
  const vote = votes.find(({ leader }) => leader >= 0 && weightOf(config, leader) === 0);
  const isLoser = vote !== undefined && isBetter({ ...config, groups: null }, vote, winner);
  return isLoser ? never(world, vote.leader) : null;
}

const never = (world: World<ZooKeeper>, id: ProcessId): Sentence =>
  surprisingFact('noWeight', { loser: nameIn(world, id) });

const losers = ({ setup: { config } }: World<ZooKeeper>, votes: readonly Vote[], winner: Vote): readonly Vote[] =>
  votes.filter(({ leader }) => leader !== winner.leader && leader >= 0 && weightOf(config, leader) > 0);

/** The vote to compare the winner with: the second best. If larger ids lose, the best of them, unless they had lost to another before. */
function rivalOf(world: World<ZooKeeper>, votes: readonly Vote[], winner: Vote, overtaken?: Overtaken): Vote | null {
  const others = losers(world, votes, winner);
  const larger = others.filter(({ leader }) => leader > winner.leader);
  const rival = (larger.length > 0 ? larger : others).reduce<Vote | null>(
    (chosen, vote) => (chosen !== null && !beats(world, vote, chosen) ? chosen : vote),
    null,
  );
  if (rival === null || larger.length === 0) return rival;
  const former = overtaken?.favouriteOver(rival.leader);
  return others.find((vote) => vote.leader === former && beats(world, vote, rival)) ?? rival;
}

/** Why a vote beats the others. Null if there is no other. */
export function contestIn(
  world: World<ZooKeeper>,
  votes: readonly Vote[],
  winner: Vote,
  overtaken?: Overtaken,
): Contest | null {
  const loser = rivalOf(world, votes, winner, overtaken);
  if (loser === null || !countsLog(world)) return null;
  return {
    winner: nameIn(world, winner.leader),
    loser: nameIn(world, loser.leader),
    rows: contestRows([
      [say('contest.epoch'), winner.peerEpoch, loser.peerEpoch],
      [say('contest.zxid'), winner.zxid, loser.zxid, (zxid) => shortZxid(zxid as Vote['zxid'])],
      [say('contest.id'), winner.leader, loser.leader],
    ]),
  };
}
