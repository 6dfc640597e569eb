import type { Outcome } from '../../../engine/contract/algorithm';
import type { Setup } from '../../../engine/kernel/world';
import { arrival, asks, deciding, did, effectsOf, fired, ifRule, sends } from '../../shared/algorithm';
import { knowsCommits } from '../model/confirmation';
import { leadOf } from '../model/lead';
import { termAt } from '../model/log';
import type { Raft, RaftRequest, ReadPath } from '../model/state';
import {
  afterEvent,
  dissertation,
  leads,
  now,
  type RaftHandler,
  type RaftLine,
  type RaftStep,
  requestOf,
  was,
} from './reading';

const group = 'group.clients';
const source = dissertation('6.4');
const isFor = ({ type }: RaftRequest): boolean => type === 'get';
const readsBy =
  (...paths: readonly ReadPath[]) =>
  ({ config }: Setup<Raft>): boolean =>
    paths.includes(config.reads);
const isAnswered = (step: RaftStep): boolean => effectsOf(step, 'reply').length > 0;
const isRead = (step: RaftStep): boolean =>
  requestOf(step)?.type === 'get' && !fired(step, 'not-the-leader', 'must-wait');

/** Whether the step has made a read wait for a new round of heartbeats. */
const queuesRead = (step: RaftStep): boolean =>
  (isRead(step) || did(step, 'readForFollower')) && leadOf(afterEvent(step)).round > leadOf(was(step)).round;

/** The values that reads have got in this step. */
function answers(step: RaftStep): Outcome | false {
  const values = effectsOf(step, 'reply')
    .filter(
      ({ request, result }) =>
        result.error === null && (isRead(step) || was(step).reads.some((read) => read.request === request)),
    )
    .map(({ result }) => result.value ?? '–');
  return values.length > 0 && { value: values.join(' '), decides: true };
}

const queue: RaftLine = {
  id: 'read.queue',
  ran: (step) => queuesRead(step) && deciding(sends(step, 'AppendEntries') || true),
};

export const reads: readonly RaftHandler[] = [
  {
    id: 'read',
    group,
    on: ['request'],
    source,
    isFor,
    isIn: ({ config }) => config.reads !== 'log',
    when: isRead,
    lines: [
      { id: 'read.now', isIn: readsBy('leader', 'follower'), ran: answers },
      {
        id: 'read.follower',
        isIn: readsBy('read-index'),
        ends: true,
        ran: (step) => asks(sends(step, 'ReadIndex') !== false),
      },
      {
        id: 'read.lease',
        source: dissertation('6.4.1'),
        isIn: readsBy('lease'),
        ends: true,
        ran: (step) => asks(isAnswered(step) && !queuesRead(step)),
      },
      { ...queue, isIn: readsBy('read-index', 'lease') },
    ],
  },
  {
    id: 'readIndex',
    group,
    on: ['ReadIndex'],
    source,
    isFor,
    isIn: readsBy('read-index'),
    when: leads,
    lines: [{ id: 'readIndex.known', ends: true, ran: (step) => asks(!queuesRead(step)) }, queue],
  },
  {
    id: 'confirm',
    group,
    source,
    isFor,
    isIn: readsBy('read-index', 'lease'),
    when: (step) =>
      leads(step) &&
      step.after.value === 'leader' &&
      (queuesRead(step) ||
        (was(step).reads.length > 0 && did(step, 'nextHeartbeat', 'noteAppended', 'noteRefused', 'advance'))),
    lines: [
      {
        id: 'confirm.commit',
        rules: ['reads-after-own-commit'],
        uses: ['log', 'commitIndex', 'currentTerm'],
        ends: true,
        ran(step) {
          const { stable, commitIndex } = now(step);
          return asks(!knowsCommits(now(step)), `${termAt(stable.log, commitIndex)} ≠ ${stable.term}`);
        },
      },
      {
        id: 'confirm.majority',
        rules: ['reads-confirm-leader'],
        ends: true,
        ran: (step) => asks(!answers(step) && !sends(step, 'ReadIndexReply')),
      },
      {
        id: 'confirm.tell',
        uses: ['commitIndex'],
        isIn: readsBy('read-index'),
        ran: (step) => deciding(sends(step, 'ReadIndexReply')),
      },
      { id: 'confirm.answer', ran: answers },
    ],
  },
  {
    id: 'readReply',
    group,
    on: ['ReadIndexReply'],
    source,
    isFor,
    isIn: readsBy('read-index'),
    lines: [
      {
        id: 'readReply.note',
        uses: ['readIndex', 'commitIndex'],
        ran: (step) => ({ value: arrival(step, 'ReadIndexReply').index }),
      },
    ],
  },
  {
    id: 'followerRead',
    group,
    source,
    isFor,
    isIn: readsBy('read-index'),
    when: (step) => !leads(step) && !isRead(step),
    lines: [
      { id: 'followerRead.again', ran: (step) => sends(step, 'ReadIndex') },
      { id: 'followerRead.answer', uses: ['readIndex', 'commitIndex'], ran: answers },
    ],
  },
];

export const sessions: RaftHandler = {
  id: 'session',
  group,
  source: dissertation('6.3'),
  isFor: ({ type }) => type === 'numbered' || type === 'session',
  lines: [
    ifRule('session.expired', 'session-expired'),
    ifRule('session.repeated', 'answer-repeated', 'remembers-answers'),
    { id: 'session.execute', rules: ['command-executed'], ran: (step) => fired(step, 'command-executed') },
  ],
};
