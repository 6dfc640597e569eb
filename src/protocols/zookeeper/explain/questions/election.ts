import type { Finding } from '../../../../engine/contract/describe';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { rewind } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { commonFirst } from '../../../shared/answer';
import { supporters } from '../../model/election/vote';
import type { Arrival, Notification, Vote } from '../../model/messages';
import { isQuorum, isVoter, quorumSize, weightOf } from '../../model/quorum-verifier';
import type { ServerContext, ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { contextOf, isLeaving, placeOf } from '../ensemble';
import { electionClaim, hasCounted } from '../story/election-claims';
import { configIn } from '../voter-lists';
import {
  awaitsDisk,
  finding,
  found,
  general,
  hindrance,
  type Inquiry,
  lastStepOf,
  majority,
  reasonOf,
  serverOf,
  timerOf,
} from './inquiry';

/** The newest vote on its way from one server to another. Older ones no longer count when it arrives. */
function newestVote({ flights }: Inquiry, from: ProcessId, to: ProcessId): Notification | null {
  let newest: { readonly id: number; readonly vote: Notification } | null = null;
  for (const { id, parcel, ...way } of flights) {
    if (way.from !== from || way.to !== to || parcel.type !== 'message') continue;
    const { message: vote } = parcel;
    if (vote.type === 'NOTIFICATION' && id >= (newest?.id ?? 0)) newest = { id, vote };
  }
  return newest?.vote ?? null;
}

/** Why a server is still LOOKING: how many votes it has counted, and why the others do not agree. */
export function whyLooking(inquiry: Inquiry, id: ProcessId): readonly Finding[] {
  const context = contextOf(serverOf(inquiry, id));
  if (context === null) return [];
  const { config, election } = context;
  const agreeing = agreeingBallots(context);
  const others = config.voters.filter((sid) => sid !== id && !agreeing.includes(sid));
  const { leader } = election.proposal;
  const hasQuorum = isQuorum(config, agreeing);
  const step = roundBegan(inquiry, context)?.index ?? null;
  const counted = { name: id, leader, have: agreeing.length, of: config.voters.length };
  const next = whatComesNext(inquiry, context);
  const lacking = leader < 0 ? [general('rule.leader-exists')] : whyNoQuorum(inquiry, context);
  const [settled, isAlone] = [settledWord(context), lacking.length > 1];
  // The first one is its own.
  const has = agreeing.length < 2 ? [] : [finding('looking.has', { who: agreeing }, { holds: true })];
  const uncounted = hasCounted(inquiry.world, id) ? [] : [finding('looking.uncounted', { name: id }, { holds: false })];
  return [
    leader < 0
      ? finding('looking.observer', { name: id }, { holds: false, step })
      : finding('looking.agree', counted, { holds: hasQuorum, count: countOf(context, agreeing), step }),
    ...(hasQuorum ? [...uncounted, ...next] : isAlone ? lacking : [...has, ...settled, ...lacking]),
    ...commonFirst(others.map((sid) => whyNoSupport(inquiry, context, sid))),
    ...(hasQuorum ? [] : next),
  ];
}

/** The servers that support this server's proposal in its round, including itself. */
const agreeingBallots = ({ election }: ServerContext): readonly ProcessId[] =>
  supporters(election.received, { ...election.proposal, electionEpoch: election.round, state: 'LOOKING' }, 'received');

/** A count for a meter. Null if votes have different weights. */
export const countOf = ({ config }: ServerContext, who: readonly ProcessId[]): Finding['count'] =>
  config.groups === null ? { have: who.filter((sid) => isVoter(config, sid)).length, need: quorumSize(config) } : null;

const roundBegan = (inquiry: Inquiry, { self }: ServerContext): Step<ZooKeeper> | null =>
  lastStepOf(inquiry, self, (step) => reasonOf(step, 'round-begins') !== null);

/** What a majority is, and first whether the server can reach one at all. */
function whyNoQuorum(inquiry: Inquiry, { self, config }: ServerContext): readonly Finding[] {
  const within = config.voters.filter((sid) => sid === self || hindrance(inquiry, sid, self) === null);
  if (isQuorum(config, within)) return [majority(inquiry)];
  const values = { have: within.length, of: config.voters.length };
  return [finding('looking.tooFew', values, { holds: false }), majority(inquiry)];
}

/** Why one voter does not support this server's candidate. */
function whyNoSupport(inquiry: Inquiry, context: ServerContext, sid: ProcessId): Finding {
  const { self, election } = context;
  const apart = hindrance(inquiry, sid, self);
  if (apart !== null) return apart;
  const coming = newestVote(inquiry, sid, self);
  if (coming !== null) return finding('looking.coming', { who: [sid], leader: coming.leader }, { holds: false });
  if (isLeaving(serverOf(inquiry, sid))) return awaitsDisk(sid);
  const heard = lastStepOf(inquiry, self, (step) => isFrom(step, sid))?.index ?? null;
  const ballot = election.received[sid];
  if (ballot !== undefined)
    return finding(
      'looking.otherVote',
      { name: self, who: [sid], leader: ballot.leader },
      { holds: false, step: heard },
    );
  const settled = election.outOfElection[sid];
  if (settled !== undefined && settled.leader >= 0)
    return finding('looking.hasRole', { who: [sid], leader: settled.leader }, { holds: false, step: heard });
  if (newestVote(inquiry, self, sid) !== null)
    return finding('looking.going', { name: self, who: [sid] }, { holds: false });
  const isConnected = (context.peers[sid]?.connection ?? null) !== null;
  return finding(isConnected ? 'looking.unheard' : 'looking.notConnected', { who: [sid] }, { holds: false });
}

const isFrom = ({ occurrence }: Step<ZooKeeper>, sid: ProcessId): boolean => toldIn(occurrence)?.from === sid;

/** What servers with a role say. To join their leader takes a quorum of them and the leader's own word. */
function settledWord({ election: { outOfElection }, config }: ServerContext): readonly Finding[] {
  const said = Object.values(outOfElection).filter(({ leader }) => leader >= 0);
  const [first] = said;
  if (first === undefined) return [];
  const probe = said.find(({ state }) => state === 'LEADING') ?? first;
  const agreeing = supporters(outOfElection, probe, 'outOfElection');
  const own = outOfElection[probe.leader]?.state === 'LEADING';
  const values = { leader: probe.leader, have: agreeing.length, of: config.voters.length };
  return [
    finding('looking.settled', values, {
      holds: isQuorum(config, agreeing),
      count: config.groups === null ? { have: agreeing.length, need: quorumSize(config) } : null,
    }),
    ...(own ? [] : [finding('looking.leaderSilent', { leader: probe.leader }, { holds: false })]),
  ];
}

function whatComesNext(inquiry: Inquiry, { self }: ServerContext): readonly Finding[] {
  const final = timerOf(inquiry, self, 'finalize');
  if (final !== null) {
    const step = lastStepOf(inquiry, self, (each) => reasonOf(each, 'votes-quorum') !== null)?.index ?? null;
    return [finding('looking.finalWait', { name: self, ms: final }, { step })];
  }
  const next = timerOf(inquiry, self, 'notification');
  return next === null ? [] : [finding('looking.repeats', { name: self, ms: next })];
}

/** Why a server votes as it does: the last vote that it received, and how that compares with its own. */
export function whyVote(inquiry: Inquiry, id: ProcessId): readonly Finding[] {
  const context = contextOf(serverOf(inquiry, id));
  if (context === null) return [];
  const began = roundBegan(inquiry, context)?.index ?? null;
  const step = lastStepOf(inquiry, id, ({ occurrence }) => toldIn(occurrence) !== null, began ?? 0);
  const told = step === null ? null : toldIn(step.occurrence);
  return step === null || told === null
    ? [finding('vote.nothingTold', { name: id }, { step: began }), general('story.because.votes')]
    : weighed(context, step, told);
}

/** The notification that arrives in a step, if there is one. */
function toldIn(occurrence: Step<ZooKeeper>['occurrence']): Arrival<'NOTIFICATION'> | null {
  const event = occurrence.type === 'event' && occurrence.event.kind === 'message' ? occurrence.event : null;
  return event?.message.type === 'NOTIFICATION' ? (event as Arrival<'NOTIFICATION'>) : null;
}

function weighed(
  { config, election, rulesOff }: ServerContext,
  told: Step<ZooKeeper>,
  { from, message: vote }: Arrival<'NOTIFICATION'>,
): readonly Finding[] {
  const own = election.proposal;
  const { leader } = vote;
  const last = (id: string, why: string): readonly Finding[] => {
    const values = { from, leader, own: own.leader, round: vote.electionEpoch };
    return [finding(`vote.${id}`, values, { step: told.index }), general(why)];
  };
  if (!isVoter(config, from)) return last('outsider', 'story.because.observes');
  if (vote.state !== 'LOOKING') return last('settled', 'rule.settled-ballot');
  if (!isVoter(config, leader)) return last('noCandidate', 'story.because.observes');
  if (vote.electionEpoch < election.round) return last('olderRound', 'rule.round-older');
  const isById = rulesOff.includes('most-recent-leads');
  const why = config.variant === 'paper' ? 'story.because.paper' : isById ? 'question.vote.byId' : 'story.because.vote';
  const reason = reasonOf(told, 'vote-better', 'round-newer');
  if (reason !== null && reason.facts.adopts !== false) return last('changed', why);
  if (weightOf(config, leader) === 0) return last('noWeight', 'story.because.groups');
  if (leader === own.leader) return last('same', 'story.because.votes');
  return [...last('kept', why), ...comparison(vote, own, isById)];
}

/** Compares the components of two votes in ZooKeeper's order, up to the first that differs. */
function comparison(vote: Notification, own: Vote, isById: boolean): readonly Finding[] {
  const rows = [
    ['epoch', vote.peerEpoch, own.peerEpoch],
    ['zxid', shortZxid(vote.zxid), shortZxid(own.zxid)],
    ['id', vote.leader, own.leader],
  ] as const;
  const compared = isById ? rows.slice(2) : rows;
  const decisive = compared.findIndex(([, theirs, mine]) => theirs !== mine);
  return compared
    .slice(0, decisive + 1)
    .map(([component, theirs, mine], i) =>
      finding('vote.compared', { component, theirs, mine }, { holds: i === decisive ? true : null }),
    );
}

/** Why no server leads: what the page says about the election, and what each voter wants. */
export function whyNoLeader(inquiry: Inquiry): readonly Finding[] {
  const { world } = inquiry;
  const { voters } = configIn(world);
  const claim = electionClaim(rewind(inquiry.trace, inquiry.upTo, { world, ghost: null }));
  const said = [claim?.says, claim?.because].flatMap((sentence) => (sentence ? [found(sentence)] : []));
  return [
    ...(claim === null ? [finding('leader.none', {})] : []),
    ...(said.length > 0 ? said : [majority(inquiry)]),
    ...voters.map((id) => standing(inquiry, id)),
  ];
}

/** What one voter does while no server leads. */
function standing(inquiry: Inquiry, id: ProcessId): Finding {
  const server = serverOf(inquiry, id);
  const context = contextOf(server);
  const away = hindrance(inquiry, id, id);
  if (away !== null || context === null) return away ?? finding('isDown', { who: [id] }, { holds: false });
  if (isLeaving(server)) return awaitsDisk(id);
  return placeOf(server)?.state === 'LOOKING'
    ? finding('leader.wants', { who: [id], leader: context.election.proposal.leader })
    : finding('leader.follows', { who: [id], leader: context.currentVote.leader });
}
