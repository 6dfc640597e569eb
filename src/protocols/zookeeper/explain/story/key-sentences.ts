import type { KeySentence, KeySentences } from '../../../../engine/kernel/key-sentences';
import type { Claim, StorySentence } from '../../../../engine/kernel/story';
import { sharedKeySentences } from '../../../shared/key-sentences';
import type { ZooKeeperConfig } from '../../model/state';
import type { ClaimKind } from './kinds';
import { say } from './say';

type Kind = ClaimKind | 'restored';
type OneLine = (claim: Claim) => StorySentence | null;

/** What shows while a run plays. */
export const keySentences = ({ config }: { readonly config: ZooKeeperConfig }): KeySentences<Kind> => ({
  ...sharedKeySentences,
  ...faults,
  ...voting(config.variant === 'paper' ? byLargerId : byContest),
  ...recovery,
  ...writes,
  ...(config.voters.length > 1 && { 'act.start': { says: line('asksWhoLeads'), covers: ['votes'] } }),
});

/** A text with the values of a claim and of its reason. */
const line =
  (id: string): OneLine =>
  ({ says, because }) =>
    say(`line.${id}`, { ...says.values, ...because?.values });

/** The line for each of these surprises. Any other one stays whole. */
const naming =
  (lines: Readonly<Record<string, OneLine>>): OneLine =>
  (claim) =>
    lines[claim.because?.surprise ?? '']?.(claim) ?? null;

const faults: KeySentences<Kind> = {
  'act.crash': {
    covers: ['noticed', 'votes'],
    saysUnusual: naming({ willSurvive: line('willSurvive'), lostClient: line('diesWithClient') }),
  },
  'act.heal': { covers: ['votes'], saysUnusual: naming({ 'heal.left': line('healsTooLate') }) },
  restored: { covers: ['votes'] },
  noticed: { covers: ['votes'] },
  silent: { covers: ['votes'] },
  cutOff: { saysUnusual: naming({ stuck: line('stuck') }) },
  stepsDown: {
    says: line('stepsDown'),
    covers: ['votes'],
    saysUnusual: naming({ 'left.withClient': line('stepsDownWithClient'), 'left.notFollowed': line('notFollowed') }),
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
  claim.says.values.who === 'self' ? null : say('line.largerId', { name: candidateOf(claim) });

/** The rows of a contest. */
const criteria = ['epoch', 'zxid', 'id'] as const;

function byContest({ contest }: Claim): StorySentence | null {
  const by = contest && criteria[contest.rows.findIndex(({ decides, sign }) => decides && sign === '>')];
  return by ? say('line.beats', { name: contest.winner, loser: contest.loser, by }) : null;
}

function voting(whyBest: OneLine): KeySentences<Kind> {
  const counting: KeySentence<Kind> = {
    covers: ['enough', 'counted'],
    // If two votes are enough, the count is the first claim that compares them.
    isRelated: (own, later) =>
      candidateOf(own) === candidateOf(later) && (own.contest !== null || later.contest === null),
  };
  return {
    'start.new': { covers: ['votes'] },
    'start.equal': { covers: ['votes'] },
    'start.differ': { covers: ['votes'] },
    votes: {},
    best: { ...counting, says: whyBest },
    enough: { ...counting, says: line('enough') },
    counted: { says: (claim) => whyBest(claim) ?? claim.says },
  };
}

const drops: KeySentence<Kind> = {
  says: line('drops'),
  covers: ['sync.dropped'],
  isRelated: (own, later) => own.actor === later.actor,
};

const snapshot: KeySentence<Kind> = { says: line('snapshot') };

const recovery: KeySentences<Kind> = {
  elected: { says: line('won'), saysUnusual: naming({ lateVote: line('lateVote'), outOfReach: line('outOfReach') }) },
  promised: { covers: ['sync.equal', 'joins'], saysUnusual: naming({ oldLeader: line('oldLeaderIgnored') }) },
  joins: {},
  fetched: {},
  'sync.equal': {},
  'sync.hasAll': { says: line('hasAll') },
  'sync.missing': {},
  'sync.empty': snapshot,
  'sync.snapshot': snapshot,
  'sync.drop': drops,
  'sync.replace': drops,
  'sync.dropped': drops,
  serves: {},
  survives: {},
  lost: {},
  regained: {},
  follows: { saysUnusual: naming({ notVotedOut: line('notVotedOut') }) },
  observes: {},
};

const broadcast = ['proposed', 'pending', 'unheard'] as const;

export const awaitsAcks: KeySentence<Kind> = {
  says: line('awaitsAcks'),
  covers: broadcast,
  isRelated: (own, later) => own.says.values.zxid === later.says.values.zxid,
};

const writes: KeySentences<Kind> = {
  'act.request': {
    covers: [...broadcast, 'several'],
    saysUnusual: naming({ oldLeader: line('noMajority'), held: line('held'), forwardsInVain: line('forwardsInVain') }),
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
