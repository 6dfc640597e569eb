import type { Value } from '../../../engine/contract/algorithm';
import type { Facts } from '../../../engine/kernel/protocol';
import { asks, decidesIf, deciding, did, effectsOf, fired, namesOf, none, sends } from '../../shared/algorithm';
import { awaitsDisk, byRule, contextAfter, contextBefore, isOn } from '../../shared/line-values';
import { leaderOf } from '../model/leader-role';
import { learnerOf } from '../model/learner-role';
import { type ServerHandler, type ServerLine, type ServerStep, shareOfVoters, zxidIn, zxidsText } from './reading';

const group = 'group.synchronization';
const source = 'Learner.syncWithLeader';

/** A step can synchronize several learners. The lines follow the sender of its message, or else the first learner. */
function choiceIn(step: ServerStep): Facts {
  const choices = effectsOf(step, 'because').filter(({ facts }) => 'peerLastZxid' in facts);
  const sender = step.event?.kind === 'message' ? step.event.from : null;
  const choice = choices.find(({ facts }) => facts.learner === sender) ?? choices[0];
  return choice === undefined ? {} : { ...choice.facts, rule: choice.rule };
}

/** In the order in which the leader tries them. */
const syncRules = ['sync-equal', 'sync-truncate-ahead', 'sync-committed-log', 'sync-transaction-log', 'sync-snapshot'];

/** One case of that choice. It is tested only if no earlier one fits. */
const syncCase = (id: string, rule: string, shown: (facts: Facts) => Value | undefined): ServerLine => ({
  id,
  rules: [rule],
  uses: ['lastZxid'],
  ran(step) {
    const choice = choiceIn(step);
    return (
      syncRules.indexOf(rule) <= syncRules.indexOf(String(choice.rule)) &&
      deciding(asks(choice.rule === rule, shown(choice)), choice.rule === rule && !fired(step, 'best-history'))
    );
  },
});

const modeBy =
  (own: string) =>
  ({ rule, mode, zxid }: Facts): Value | undefined =>
    rule === own ? `${mode} ${zxid}` : undefined;

export const synchronization: readonly ServerHandler[] = [
  {
    id: 'sync',
    group,
    source: 'LearnerHandler.syncFollower',
    when: (step) => 'rule' in choiceIn(step),
    lines: [
      syncCase('sync.equal', 'sync-equal', ({ peerLastZxid, lastProcessed }) => `${peerLastZxid} = ${lastProcessed}`),
      syncCase('sync.ahead', 'sync-truncate-ahead', ({ rule, peerLastZxid, maxCommitted }) =>
        rule === 'sync-truncate-ahead' || rule === 'sync-committed-log'
          ? `${peerLastZxid} > ${maxCommitted}`
          : undefined,
      ),
      syncCase('sync.memory', 'sync-committed-log', modeBy('sync-committed-log')),
      {
        ...syncCase('sync.files', 'sync-transaction-log', modeBy('sync-transaction-log')),
        isIn: ({ config }) => config.syncRule === '3.5',
      },
      {
        id: 'sync.snap',
        rules: ['sync-snapshot'],
        uses: ['lastZxid'],
        ran: (step) => deciding(choiceIn(step).rule === 'sync-snapshot', !fired(step, 'best-history')),
      },
      {
        id: 'sync.safe',
        isIn: ({ config }) => config.safeTruncation,
        rules: ['sync-cannot-go-back'],
        ran: (step) => decidesIf(choiceIn(step).rule === 'sync-cannot-go-back'),
      },
      {
        id: 'sync.send',
        rules: [...syncRules, 'sync-cannot-go-back'],
        ran: (step) => ({ value: `→ ${namesOf(step.setup, Number(choiceIn(step).learner))}` }),
      },
    ],
  },
  {
    id: 'begin',
    group,
    source,
    on: ['DIFF', 'TRUNC', 'SNAP'],
    when: (step) => did(step, 'beginDiff', 'beginTrunc', 'beginSnap'),
    lines: [
      {
        id: 'begin.diff',
        rules: ['sync-committed-log'],
        uses: ['lastZxid'],
        ran: (step) => byRule(step, 'sync-committed-log', 'lastZxid'),
      },
      {
        id: 'begin.trunc',
        rules: ['truncate-divergent'],
        uses: ['zxid', 'lastZxid'],
        ran: (step) => byRule(step, 'truncate-divergent', 'zxid'),
        body: [
          {
            id: 'begin.exit',
            rules: ['cannot-truncate'],
            ends: true,
            ran: (step) => isOn(step, 'truncate-divergent') && asks(fired(step, 'cannot-truncate')),
          },
          {
            id: 'begin.kept',
            rules: ['kept-after-truncation'],
            ran: (step) => byRule(step, 'kept-after-truncation', 'kept'),
          },
        ],
      },
      {
        id: 'begin.snap',
        rules: ['sync-snapshot'],
        uses: ['zxid', 'lastZxid'],
        ran: (step) => byRule(step, 'sync-snapshot', 'zxid'),
      },
    ],
  },
  {
    id: 'collect',
    group,
    source,
    when: (step) => did(step, 'collectProposal', 'collectCommit', 'collectInform'),
    lines: [
      {
        id: 'collect.order',
        rules: ['impossible', 'leader-lost'],
        ends: true,
        ran: (step) => decidesIf(fired(step, 'impossible')),
      },
      {
        id: 'collect.hold',
        uses: ['zxid', 'packetsNotLogged'],
        ends: true,
        ran: (step) => did(step, 'collectProposal') && { value: zxidIn(step, 'PROPOSAL') },
      },
      {
        id: 'collect.apply',
        uses: ['zxid', 'lastZxid'],
        ends: true,
        ran: (step) => asks(!learnerOf(contextBefore(step)).writesLog),
      },
      { id: 'collect.note', uses: ['zxid', 'packetsCommitted'], ran: () => true },
    ],
  },
  {
    id: 'newLeader',
    group,
    source,
    on: ['NEWLEADER'],
    when: (step) => did(step, 'acceptNewLeader'),
    lines: [
      {
        id: 'newLeader.save',
        rules: ['sync-on-disk-first'],
        ran: (step) => byRule(step, 'sync-on-disk-first', 'mode'),
      },
      {
        id: 'newLeader.apply',
        rules: ['committed-log-complete'],
        ran: (step) =>
          contextAfter(step).applied > contextBefore(step).applied && byRule(step, 'sync-on-disk-first', 'lastZxid'),
      },
      {
        id: 'newLeader.epoch',
        rules: ['current-epoch-last'],
        uses: ['zxid', 'currentEpoch'],
        ran: (step) => deciding(byRule(step, 'sync-on-disk-first', 'epoch')),
      },
      { id: 'newLeader.ack', rules: ['new-leader-ack-first'], ran: (step) => sends(step, 'ACK') || awaitsDisk },
      {
        id: 'newLeader.open',
        rules: ['open-proposals-wait'],
        ran: (step) =>
          isOn(step, 'open-proposals-wait') && { value: learnerOf(contextAfter(step)).unlogged.length || none },
      },
    ],
  },
  {
    id: 'established',
    group,
    source: 'Leader.waitForNewLeaderAck',
    when: (step) => did(step, 'receiveNewLeaderAck') || fired(step, 'new-leader-acked', 'leader-serves'),
    lines: [
      {
        id: 'established.late',
        ends: true,
        ran: (step) => asks(!fired(step, 'leader-serves') && leaderOf(contextAfter(step)).serves),
      },
      {
        id: 'established.other',
        rules: ['ack-out-of-turn'],
        uses: ['zxid', 'epoch'],
        ends: true,
        ran: (step) => did(step, 'receiveNewLeaderAck') && asks(fired(step, 'ack-out-of-turn')),
      },
      {
        id: 'established.count',
        rules: ['new-leader-acked'],
        ran: (step) =>
          (fired(step, 'new-leader-acked') || did(step, 'receiveNewLeaderAck')) && {
            value: namesOf(step.setup, leaderOf(contextAfter(step)).newLeaderAcks),
          },
      },
      {
        id: 'established.quorum',
        rules: ['new-leader-quorum'],
        ran: (step) =>
          !isOn(step, 'new-leader-quorum') ||
          deciding(asks(fired(step, 'leader-serves'), shareOfVoters(step, leaderOf(contextAfter(step)).newLeaderAcks))),
        body: [
          { id: 'established.serve', source: 'Leader.startZkServer', rules: ['leader-serves'], ran: () => true },
          { id: 'established.tell', ran: (step) => sends(step, 'UPTODATE') },
        ],
      },
    ],
  },
  {
    id: 'upToDate',
    group,
    source,
    on: ['UPTODATE'],
    when: (step) => did(step, 'startServing'),
    lines: [
      { id: 'upToDate.ack', ran: (step) => sends(step, 'ACK') },
      { id: 'upToDate.serve', rules: ['kept-after-truncation'], uses: ['lastZxid'], ran: () => deciding(true) },
      {
        id: 'upToDate.log',
        ran: (step) => ({ value: zxidsText(learnerOf(contextBefore(step)).unlogged.map(({ zxid }) => zxid)) }),
      },
      {
        id: 'upToDate.commit',
        rules: ['impossible', 'leader-lost'],
        ran: (step) => ({ value: zxidsText(learnerOf(contextBefore(step)).committed) }),
      },
    ],
  },
];
