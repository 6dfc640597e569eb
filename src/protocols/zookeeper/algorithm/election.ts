import { nameIn } from '../../../engine/kernel/world';
import {
  arrival,
  asks,
  decidesIf,
  deciding,
  did,
  factsOf,
  fired,
  senderOf,
  sends,
  started,
} from '../../shared/algorithm';
import { byRule, contextAfter, contextBefore, isOn } from '../../shared/line-values';
import { supporters } from '../model/election/vote';
import type { Notification, Vote } from '../model/messages';
import { isVoter, weightOf } from '../model/quorum-verifier';
import { shortZxid } from '../model/zxid';
import {
  departs,
  isPaper,
  isZooKeeper,
  type ServerHandler,
  type ServerLine,
  type ServerStep,
  shareOfVoters,
  voteText,
} from './reading';

const group = 'group.election';
const source = 'FastLeaderElection.lookForLeader';

const voteOf = (step: ServerStep): Notification => arrival(step, 'NOTIFICATION');
const isFromVoter = (step: ServerStep): boolean => isVoter(contextBefore(step).config, senderOf(step));
const isRecorded = (step: ServerStep): boolean => fired(step, 'round-newer', 'vote-better', 'vote-kept');
const getsOwnVote = (step: ServerStep): boolean =>
  factsOf(step, 'election-resend')?.reconnects === false && isVoter(contextBefore(step).config, step.self);
const rounds = (step: ServerStep, sign: string): string =>
  `${voteOf(step).electionEpoch} ${sign} ${contextBefore(step).election.round}`;

/** The first part in which the vote differs from the server's own. */
function difference(step: ServerStep, own: Vote): string {
  const { peerEpoch, zxid, leader } = voteOf(step);
  if (weightOf(step.setup.config, leader) === 0) return `weight.${leader} = 0`;
  if (own.leader < 0) return `${nameIn(step, leader)} > –`;
  if (isOn(step, 'most-recent-leads')) {
    if (peerEpoch !== own.peerEpoch) return `epoch ${peerEpoch} > ${own.peerEpoch}`;
    if (zxid !== own.zxid) return `zxid ${shortZxid(zxid)} > ${shortZxid(own.zxid)}`;
  }
  return `${nameIn(step, leader)} > ${nameIn(step, own.leader)}`;
}

const countVotes: ServerLine = {
  id: 'vote.quorum',
  rules: ['votes-quorum'],
  uses: ['recvset', 'proposal'],
  ran(step) {
    const { received, proposal, round } = contextAfter(step).election;
    const backers = supporters(received, { ...proposal, electionEpoch: round, state: 'LOOKING' }, 'received');
    return decidesIf(fired(step, 'votes-quorum'), shareOfVoters(step, backers));
  },
};

export const lookForLeader: ServerHandler = {
  id: 'look',
  group,
  source,
  on: ['start'],
  when: (step) => fired(step, 'round-begins'),
  lines: [
    {
      id: 'look.round',
      rules: ['round-begins'],
      uses: ['logicalclock'],
      ran: (step) => byRule(step, 'round-begins', 'round'),
    },
    {
      id: 'look.self',
      isIn: isZooKeeper,
      uses: ['proposal', 'currentEpoch', 'lastZxid'],
      ran: (step) =>
        contextAfter(step).election.initial.leader >= 0 && {
          value: voteText(step.setup, contextAfter(step).election.initial),
          decides: !departs(step),
        },
    },
    {
      id: 'look.id',
      isIn: isPaper,
      uses: ['proposal'],
      ran: (step) => ({ value: nameIn(step, step.self), decides: !departs(step) }),
    },
    { id: 'look.send', uses: ['proposal'], ran: () => true },
    countVotes,
  ],
};

export const election: readonly ServerHandler[] = [
  lookForLeader,
  {
    id: 'late',
    group,
    source,
    on: ['NOTIFICATION'],
    when: (step) =>
      isFromVoter(step) &&
      (did(step, 'keepWaiting') || (did(step, 'endFinalizeWait') && did(step, 'weighNotification'))),
    lines: [
      {
        id: 'late.better',
        uses: ['peerEpoch', 'zxid', 'leader', 'proposal'],
        ends: true,
        ran: (step) => asks(did(step, 'weighNotification'), difference(step, contextBefore(step).election.proposal)),
      },
      {
        id: 'late.older',
        uses: ['electionEpoch', 'logicalclock'],
        ran: (step) => asks(contextAfter(step).peers !== contextBefore(step).peers),
      },
      { id: 'late.again', ran: (step) => started(step, 'finalize') },
    ],
  },
  {
    id: 'vote',
    group,
    source,
    on: ['NOTIFICATION'],
    when: (step) => isRecorded(step) || fired(step, 'round-older'),
    lines: [
      {
        id: 'vote.older',
        rules: ['round-older'],
        uses: ['electionEpoch', 'logicalclock'],
        ran: (step) => asks(fired(step, 'round-older'), rounds(step, '<')),
      },
      {
        id: 'vote.newer',
        rules: ['round-newer'],
        uses: ['electionEpoch', 'logicalclock'],
        ran: (step) => isRecorded(step) && asks(fired(step, 'round-newer'), rounds(step, '>')),
      },
      {
        id: 'vote.beats',
        writable: 'voteBeats',
        source: 'FastLeaderElection.totalOrderPredicate',
        rules: ['most-recent-leads', 'vote-better', 'vote-kept'],
        uses: ['peerEpoch', 'zxid', 'leader', 'proposal'],
        ran(step) {
          const { initial, proposal } = contextBefore(step).election;
          const newer = factsOf(step, 'round-newer');
          if (newer !== undefined) return decidesIf(newer.adopts === true, difference(step, initial));
          return isRecorded(step) && deciding(asks(fired(step, 'vote-better'), difference(step, proposal)));
        },
      },
      {
        id: 'vote.tell',
        ran: (step) =>
          fired(step, 'round-newer', 'vote-better') && {
            value: voteText(step.setup, contextAfter(step).election.proposal),
          },
      },
      { id: 'vote.record', uses: ['recvset'], ran: isRecorded },
      { ...countVotes, ran: (step) => (isRecorded(step) || fired(step, 'votes-quorum')) && countVotes.ran(step) },
    ],
  },
  {
    id: 'final',
    group,
    source,
    on: ['finalize'],
    lines: [
      {
        id: 'final.vote',
        rules: ['votes-final'],
        ran: (step) => ({ value: voteText(step.setup, contextAfter(step).currentVote) }),
      },
      { id: 'final.lead', ends: true, ran: (step) => decidesIf(did(step, 'takeLead')) },
      { id: 'final.follow', uses: ['leader'], ran: (step) => deciding(did(step, 'joinLeader')) },
    ],
  },
  {
    id: 'settled',
    group,
    source: 'FastLeaderElection.checkLeader',
    on: ['NOTIFICATION'],
    when: (step) => fired(step, 'leader-exists', 'settled-ballot', 'leader-silent-about-itself'),
    lines: [
      { id: 'settled.record', ran: () => true },
      {
        id: 'settled.confirmed',
        rules: ['leader-silent-about-itself'],
        uses: ['leader', 'state'],
        ran: (step) => deciding(asks(!fired(step, 'leader-silent-about-itself'), nameIn(step, voteOf(step).leader))),
        body: [
          {
            id: 'settled.join',
            rules: ['leader-exists', 'settled-ballot'],
            uses: ['leader'],
            ends: true,
            ran: (step) =>
              deciding(
                asks(
                  fired(step, 'leader-exists'),
                  shareOfVoters(step, factsOf(step, 'leader-exists', 'settled-ballot')?.supporters),
                ),
              ),
          },
        ],
      },
    ],
  },
  {
    id: 'invalid',
    group,
    source: 'FastLeaderElection.validVoter',
    on: ['NOTIFICATION'],
    when: (step) =>
      did(step, 'weighNotification', 'keepWaiting') && (!isFromVoter(step) || fired(step, 'ballot-not-counted')),
    lines: [
      { id: 'invalid.drop', rules: ['ballot-not-counted'], ran: () => true },
      { id: 'invalid.answer', ran: (step) => asks(!isFromVoter(step)) },
    ],
  },
  {
    id: 'decided',
    group,
    source: 'FastLeaderElection.WorkerReceiver',
    on: ['NOTIFICATION'],
    when: (step) => did(step, 'answerAsFollower', 'answerAsObserver', 'answerAsLeader'),
    lines: [
      {
        id: 'decided.looking',
        uses: ['state'],
        ran: (step) => asks(fired(step, 'tell-the-looking')),
        body: [
          {
            id: 'decided.tell',
            rules: ['tell-the-looking'],
            ran: (step) => deciding({ value: voteText(step.setup, contextBefore(step).currentVote) }),
          },
        ],
      },
    ],
  },
  {
    id: 'quiet',
    group,
    source,
    on: ['notification'],
    lines: [
      {
        id: 'quiet.resend',
        rules: ['election-resend'],
        uses: ['proposal'],
        ran: (step) => asks(factsOf(step, 'election-resend')?.reconnects === false),
      },
      { id: 'quiet.connect', ran: (step) => deciding(factsOf(step, 'election-resend')?.reconnects === true) },
      { id: 'quiet.double', ran: (step) => ({ value: `${contextAfter(step).election.wait} ms` }) },
      { ...countVotes, id: 'quiet.quorum', ran: (step) => getsOwnVote(step) && countVotes.ran(step) },
    ],
  },
  {
    id: 'peer',
    group,
    source: 'QuorumCnxManager',
    on: ['connected'],
    when: (step) => did(step, 'electionConnected'),
    lines: [
      {
        id: 'peer.smaller',
        rules: ['larger-sid-connects'],
        ends: true,
        ran: (step) => asks(factsOf(step, 'larger-sid-connects')?.kept === false),
      },
      { id: 'peer.keep', ran: () => true },
      { id: 'peer.send', rules: ['last-message-again'], ran: (step) => sends(step, 'NOTIFICATION') },
    ],
  },
  {
    id: 'peerGone',
    group,
    source: 'QuorumCnxManager',
    on: ['disconnected', 'dialFailed'],
    when: (step) => did(step, 'electionDisconnected'),
    lines: [{ id: 'peerGone.forget', ran: () => true }],
  },
];
