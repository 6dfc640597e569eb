import type { ElectionPart, KeySentence, KeySentences } from '../../../../engine/contract/key-sentences';
import type { Claim, StorySentence } from '../../../../engine/contract/story';
import type { Facts } from '../../../../engine/kernel/protocol';
import { sharedKeySentences, twoLines } from '../../../shared/key-sentences';
import type { ZooKeeperConfig } from '../../model/state';
import { parseZxid, startsEpoch } from '../../model/zxid';
import type { ClaimKind, Claim as OwnClaim } from './kinds';
import { fact, say } from './say';

type Kind = ClaimKind | 'restored';
type WithFacts = Claim & Pick<OwnClaim, 'backed' | 'isProvisional' | 'rejoining'>;
type OneLine = (claim: Claim) => StorySentence | null;

/** What shows while a run plays. */
export const keySentences = ({ config }: { readonly config: ZooKeeperConfig }): KeySentences<Kind> => ({
  ...sharedKeySentences,
  ...faults,
  ...voting(config.variant === 'paper' ? byLargerId : byContest),
  ...recovery,
  ...writes,
  ...(config.voters.length > 1 && inOpening(config)),
  ...(config.voters.length > 1 && {
    'act.start': { says: factLine('asksWhoLeads'), covers: ['votes'], isBrief: true },
  }),
  silent: {
    // An observer has no vote.
    says: (claim) => (config.voters.some((id) => id === claim.actor) ? factLine('silent')(claim) : claim.says),
    covers: ['votes'],
    isBrief: true,
  },
});

/** A text with the values of a claim and of its reason. */
const line =
  (id: string, make = say): OneLine =>
  ({ says, because }) =>
    make(`line.${id}`, { ...says.values, ...because?.values });

const factLine = (id: string): OneLine => line(id, fact);

/** The line for each of these surprises. Any other one stays whole. */
const naming =
  (lines: Readonly<Record<string, OneLine>>): OneLine =>
  (claim) =>
    lines[claim.because?.surprise ?? '']?.(claim) ?? null;

/** Where votes count in groups, a quorum need not be a majority. */
const inOpening = ({ groups }: ZooKeeperConfig): KeySentences<Kind> => ({
  serves: { ...recovery.serves, opening: twoLines(say, 'opening.serves') },
  ...(!groups && { committed: { ...writes.committed, opening: twoLines(say, 'opening.committed') } }),
});

const faults: KeySentences<Kind> = {
  'act.crash': {
    covers: ['votes'],
    saysUnusual: naming({ willSurvive: line('willSurvive'), lostClient: factLine('diesWithClient') }),
  },
  'act.heal': { covers: ['votes'], saysUnusual: naming({ 'heal.left': factLine('healsTooLate') }), isBrief: true },
  restored: { covers: ['votes'], isBrief: true },
  noticed: {
    says: factLine('ownVote'),
    covers: ['votes', 'best'],
    // The others notice within milliseconds. A favourite of that moment needs no headline, because the card of its voter says why.
    isRelated: (_, later: WithFacts) => later.kind === 'votes' || later.isProvisional === true,
    isBrief: true,
  },
  cutOff: { saysUnusual: naming({ stuck: factLine('stuck') }), isBrief: true },
  stepsDown: {
    says: factLine('stepsDown'),
    covers: ['votes'],
    saysUnusual: naming({
      'left.withClient': factLine('stepsDownWithClient'),
      'left.notFollowed': factLine('notFollowed'),
    }),
    isBrief: true,
  },
  stranded: {},
  disconnects: {},
  misled: {},
  givesUp: {},
};

/** The actor of `counted` is the server that counts. */
const candidateOf = ({ says: { values } }: Claim): string => String(values.leader ?? values.name);

/** A candidate that counts for itself can have votes that no server holds any longer. */
const byLargerId: OneLine = (claim) =>
  claim.says.values.who === 'self' ? null : fact('line.largerId', { name: candidateOf(claim) });

/** The rows of a contest. */
const criteria = ['epoch', 'zxid', 'id'] as const;

function byContest({ contest }: Claim): StorySentence | null {
  const by = contest && criteria[contest.rows.findIndex(({ decides, sign }) => decides && sign === '>')];
  if (!by) return null;
  const names = { name: contest.winner, loser: contest.loser };
  const text = contest.rows[criteria.indexOf('zxid')]?.winner ?? '';
  const zxid = by === 'zxid' ? parseZxid(text) : null;
  return zxid !== null && startsEpoch(zxid)
    ? rule('line.beatsAtEpochStart', { ...names, zxid: text })
    : rule('line.beats', { ...names, by });
}

/** The page states the rule, because a card can compare two other votes meanwhile. A report has no cards, so it names the two. */
const rule = (id: string, values: Facts): StorySentence => ({ ...fact(id, values), listId: `zookeeper.list.${id}` });

/** The reason why S4 wins, and “A majority has voted for S4”, can stay during the exchange of votes only while another server votes for S4. */
const isStillBacked = ({ kind, actor, contest, because }: Claim, { backed = [] }: WithFacts): boolean =>
  (contest !== null || kind === 'enough') && !because?.isUnusual && backed.some((id) => id === actor);

/** If two votes are enough, the count is the first claim that compares them. Then it needs its own line. */
const isSameCount = (own: Claim, later: Claim): boolean =>
  candidateOf(own) === candidateOf(later) && (own.contest !== null || later.contest === null);

const overturns: OneLine = ({ because }) => say('claim.late.best', because?.values);

function voting(whyBest: OneLine): KeySentences<Kind> {
  const counting: KeySentence<Kind> = {
    covers: ['enough', 'counted', 'votes'],
    isRelated: (own, later) => (later.kind === 'votes' ? isStillBacked : isSameCount)(own, later),
    isBrief: true,
  };
  return {
    'start.new': { covers: ['votes'] },
    'start.equal': { covers: ['votes'] },
    'start.differ': { covers: ['votes'] },
    votes: { isBrief: true },
    best: { ...counting, says: whyBest, saysUnusual: naming({ slowVotes: factLine('slowVotes'), overturns }) },
    enough: { ...counting, says: factLine('enough'), saysUnusual: naming({ countsLater: factLine('countsLater') }) },
    counted: { says: (claim) => whyBest(claim) ?? claim.says, saysUnusual: naming({ overturns }), isBrief: true },
  };
}

const drops: KeySentence<Kind> = {
  says: line('drops'),
  covers: ['sync.dropped'],
  isRelated: (own, later) => own.actor === later.actor,
  isBrief: true,
};

/** The line of servers that rejoin together. Null if a server joins alone. */
function together({ rejoining }: WithFacts): StorySentence | null {
  if (rejoining === undefined) return null;
  const { leader, names, isDone, hasLargerId } = rejoining;
  const [first = '', second = ''] = names;
  const who = { first, second, count: names.length, isPair: names.length === 2 };
  return fact(isDone ? 'line.rejoined' : 'line.rejoin', { ...who, leader, hasLargerId });
}

/** Servers that rejoin together share one line until the last of them serves. Its line tells once that larger ids do not matter. */
const rejoins = (alone: OneLine): KeySentence<Kind> => ({
  says: (claim) => together(claim) ?? alone(claim),
  covers: ['sync.hasAll', 'sync.empty', 'sync.snapshot', 'follows'],
  isRelated: (own: WithFacts, later: WithFacts) =>
    later.rejoining?.isDone === false && JSON.stringify(own.rejoining) === JSON.stringify(later.rejoining),
  coversUnusual: (_, { because }) => because?.surprise === 'notVotedOut',
  isBrief: true,
});

const snapshot = rejoins(factLine('snapshot'));

const recovery: KeySentences<Kind> = {
  elected: {
    says: factLine('won'),
    saysUnusual: naming({ lateVote: factLine('lateVote'), outOfReach: factLine('outOfReach') }),
    isBrief: true,
  },
  promised: {
    covers: ['sync.equal', 'joins'],
    saysUnusual: naming({ oldLeader: line('oldLeaderIgnored') }),
    isBrief: true,
  },
  joins: {},
  fetched: {},
  'sync.equal': {},
  'sync.hasAll': rejoins(factLine('hasAll')),
  'sync.missing': { isBrief: true },
  'sync.empty': snapshot,
  'sync.snapshot': snapshot,
  'sync.drop': drops,
  'sync.replace': drops,
  'sync.dropped': drops,
  serves: { isBrief: true },
  survives: {},
  lost: {},
  regained: {},
  follows: {
    ...rejoins(({ says }) => says),
    saysUnusual: naming({ notVotedOut: (claim) => together(claim) ?? factLine('notVotedOut')(claim) }),
  },
  observes: {},
};

const broadcast = ['proposed', 'pending', 'unheard'] as const;

export const awaitsAcks: KeySentence<Kind> = {
  says: factLine('awaitsAcks'),
  covers: broadcast,
  isRelated: (own, later) => own.says.values.zxid === later.says.values.zxid,
};

const writes: KeySentences<Kind> = {
  'act.request': {
    covers: [...broadcast, 'several'],
    saysUnusual: naming({
      oldLeader: line('noMajority'),
      held: factLine('held'),
      forwardsInVain: factLine('forwardsInVain'),
    }),
  },
  trial: { covers: broadcast },
  proposed: awaitsAcks,
  pending: awaitsAcks,
  unheard: awaitsAcks,
  several: {},
  committed: {},
  notServing: {},
  notReady: {},
  unknown: {},
  dropsRequest: {},
};

const election: readonly Kind[] = [
  'silent',
  'noticed',
  'votes',
  'best',
  'outdated',
  'enough',
  'counted',
  'unled',
  'misled',
  'givesUp',
  'elected',
  'promised',
  'joins',
  'sync.equal',
  'sync.hasAll',
];

export function electionPart({ kind, contest }: Claim): ElectionPart | null {
  if (!election.some((each) => each === kind)) return null;
  return kind === 'best' && contest?.rows[criteria.indexOf('zxid')]?.decides ? 'comparesLogs' : 'routine';
}
