import type { Outcome } from '../../../engine/contract/algorithm';
import type { Facts } from '../../../engine/kernel/protocol';
import {
  asks,
  decidesIf,
  deciding,
  did,
  effectsOf,
  factsOf,
  fired,
  namesOf,
  sends,
  started,
} from '../../shared/algorithm';
import { awaitsDisk, byRule, contextAfter, contextBefore, factText, idsIn, isOn } from '../../shared/line-values';
import { shortZxid } from '../model/zxid';
import {
  departs,
  hasLogged,
  type ServerHandler,
  type ServerLine,
  type ServerStep,
  shareOfVoters,
  zxidIn,
} from './reading';

const group = 'group.broadcast';

/** A step of the leader's disk can count several ACKs. The lines follow the first that commits, or else the first. */
const ackIn = (step: ServerStep): Facts | undefined => factsOf(step, 'commit-quorum') ?? factsOf(step, 'ack-counted');

const applied = (step: ServerStep): Outcome | false =>
  contextAfter(step).applied > contextBefore(step).applied && { value: shortZxid(contextAfter(step).lastProcessed) };

/** A client with a session gets its answer as a message with the `xid` of its call. */
const answerClient: ServerLine = {
  id: 'answer',
  ran: (step) => effectsOf(step, 'reply').length > 0 || effectsOf(step, 'send').some(({ message }) => 'xid' in message),
};

export const request: ServerHandler = {
  id: 'request',
  group,
  source: 'ZooKeeperServer.submitRequest',
  on: ['request'],
  lines: [
    { id: 'request.refuse', rules: ['not-serving'], ends: true, ran: (step) => asks(fired(step, 'not-serving')) },
    {
      id: 'request.read',
      source: 'FinalRequestProcessor',
      rules: ['read-locally'],
      uses: ['lastZxid'],
      ends: true,
      ran: (step) => asks(fired(step, 'read-locally')),
    },
    {
      id: 'request.forward',
      source: 'FollowerRequestProcessor',
      rules: ['forward-to-leader'],
      uses: ['leader'],
      ran: (step) => asks(fired(step, 'forward-to-leader')),
    },
  ],
};

export const broadcast: readonly ServerHandler[] = [
  request,
  {
    id: 'propose',
    group,
    source: 'Leader.propose',
    when: (step) => fired(step, 'proposal', 'counter-exhausted'),
    lines: [
      {
        id: 'propose.zxid',
        rules: ['proposal'],
        ran: (step) => byRule(step, 'proposal', 'zxid') || byRule(step, 'counter-exhausted', 'zxid'),
      },
      {
        id: 'propose.error',
        source: 'PrepRequestProcessor',
        rules: ['write-refused'],
        ran: (step) =>
          fired(step, 'proposal') &&
          asks(fired(step, 'write-refused'), factsOf(step, 'write-refused')?.error?.toString()),
      },
      {
        id: 'propose.rollover',
        rules: ['resign-before-rollover', 'counter-exhausted'],
        ends: true,
        ran: (step) => isOn(step, 'resign-before-rollover') && decidesIf(fired(step, 'counter-exhausted')),
      },
      {
        id: 'propose.send',
        uses: ['lastProposed', 'outstanding'],
        ran: (step) => deciding(sends(step, 'PROPOSAL'), !fired(step, 'write-refused')),
      },
      {
        id: 'propose.log',
        source: 'AckRequestProcessor',
        rules: ['log-before-ack'],
        ran: (step) => fired(step, 'ack-counted') || awaitsDisk,
      },
    ],
  },
  {
    id: 'proposal',
    group,
    source: 'Follower.processPacket',
    on: ['PROPOSAL'],
    when: (step) => did(step, 'logProposal'),
    lines: [
      {
        id: 'proposal.log',
        uses: ['zxid', 'pendingTxns'],
        ran: (step) => deciding(hasLogged(step) && { value: zxidIn(step, 'PROPOSAL') }),
      },
      {
        id: 'proposal.ack',
        rules: ['log-before-ack'],
        ran: (step) => hasLogged(step) && (sends(step, 'ACK') || awaitsDisk),
      },
      { id: 'proposal.wait', rules: ['commit-before-apply'], ran: (step) => applied(step) || true },
    ],
  },
  {
    id: 'disk',
    group,
    source: 'SyncRequestProcessor; Learner',
    on: ['synced'],
    when: (step) => effectsOf(step, 'because').length === 0,
    lines: [
      { id: 'disk.safe', ran: () => true },
      {
        id: 'disk.epoch',
        source: 'Learner.registerWithLeader',
        uses: ['acceptedEpoch'],
        ran: (step) => sends(step, 'ACKEPOCH'),
      },
      {
        id: 'disk.newLeader',
        source: 'Learner.syncWithLeader',
        uses: ['currentEpoch'],
        ran: (step) => did(step, 'learnerSynced') && sends(step, 'ACK'),
      },
      {
        id: 'disk.ack',
        source: 'SendAckRequestProcessor',
        uses: ['pendingTxns'],
        ran: (step) => did(step, 'learnerSyncedServing') && sends(step, 'ACK'),
      },
    ],
  },
  {
    id: 'ack',
    group,
    source: 'Leader.processAck',
    when: (step) => did(step, 'receiveAck') || fired(step, 'ack-counted', 'ack-late'),
    lines: [
      {
        id: 'ack.late',
        rules: ['ack-late'],
        uses: ['zxid', 'lastCommitted', 'outstanding'],
        ends: true,
        ran: (step) =>
          asks(
            !fired(step, 'ack-counted'),
            did(step, 'receiveAck') ? zxidIn(step, 'ACK') : factText((ackIn(step) ?? factsOf(step, 'ack-late'))?.zxid),
          ),
      },
      {
        id: 'ack.count',
        rules: ['ack-counted'],
        ran: (step) => ({ value: namesOf(step.setup, idsIn(ackIn(step)?.acks)) }),
      },
      {
        id: 'ack.quorum',
        writable: 'commitsProposal',
        source: 'Leader.tryToCommit',
        rules: ['majority-commits', 'commit-quorum'],
        uses: ['zxid', 'outstanding'],
        ran: (step) => deciding(asks(fired(step, 'commit-quorum'), shareOfVoters(step, ackIn(step)?.acks))),
        body: [
          { id: 'ack.commit', ran: (step) => sends(step, 'COMMIT', 'INFORM') },
          { id: 'ack.apply', ran: applied },
          answerClient,
        ],
      },
    ],
  },
  {
    id: 'commit',
    group,
    source: 'FollowerZooKeeperServer.commit',
    on: ['COMMIT'],
    when: (step) => did(step, 'commitProposal'),
    lines: [
      { id: 'ping.timer', ran: (step) => started(step, 'readTimeout') },
      {
        id: 'commit.order',
        rules: ['impossible', 'leader-lost'],
        uses: ['zxid', 'pendingTxns'],
        ends: true,
        ran: (step) => (departs(step) || applied(step)) && decidesIf(fired(step, 'impossible'), zxidIn(step, 'COMMIT')),
      },
      { id: 'commit.apply', uses: ['zxid', 'lastZxid'], ran: (step) => deciding(applied(step)) },
      answerClient,
    ],
  },
  {
    id: 'inform',
    group,
    source: 'Observer.processPacket',
    on: ['INFORM'],
    when: (step) => did(step, 'applyInform'),
    lines: [
      { id: 'inform.log', ran: hasLogged },
      { id: 'commit.apply', uses: ['zxid', 'lastZxid'], ran: (step) => deciding(applied(step)) },
      answerClient,
    ],
  },
  {
    id: 'snapshot',
    group,
    source: 'SyncRequestProcessor.shouldSnapshot',
    lines: [
      {
        id: 'snapshot.due',
        rules: ['snapshot-due'],
        ran: (step) => decidesIf(fired(step, 'snapshot-due')),
        body: [{ id: 'snapshot.take', ran: (step) => byRule(step, 'snapshot-due', 'zxid') }],
      },
    ],
  },
];
