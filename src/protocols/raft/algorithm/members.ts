import type { Outcome } from '../../../engine/contract/algorithm';
import type { Setup } from '../../../engine/kernel/world';
import {
  asks,
  decidesIf,
  deciding,
  factsOf,
  fired,
  ifRule,
  namesOf,
  passed,
  sends,
  started,
} from '../../shared/algorithm';
import { leadOf } from '../model/lead';
import { lastIndex, newestMembership, termAt } from '../model/log';
import type { Raft, RaftRequest } from '../model/state';
import { olderTerm } from './all-servers';
import { afterEvent, dissertation, leads, now, type RaftHandler, type RaftStep, requestOf, say, was } from './reading';

const group = 'group.members';
const isFor = ({ type }: RaftRequest): boolean => type === 'change';
const isIn = ({ config }: Setup<Raft>): boolean => config.catchUp;
const obstacleIn = (step: RaftStep): string => String(factsOf(step, 'must-wait')?.for);

/** The voters of an entry that the step has appended. */
function newVoters(step: RaftStep): Outcome | false {
  const { index, members } = newestMembership(now(step).stable.log);
  return index > lastIndex(was(step).stable.log) && { value: namesOf(step.setup, members.voters), decides: true };
}

export const members: readonly RaftHandler[] = [
  {
    id: 'change',
    group,
    on: ['request'],
    source: dissertation('4.1'),
    isFor,
    when: (step) => leads(step) && requestOf(step)?.type === 'change' && obstacleIn(step) !== 'transfer',
    lines: [
      {
        id: 'change.busy',
        rules: ['one-change-at-a-time', 'must-wait'],
        ends: true,
        ran: (step) => asks(['change', 'newcomers'].includes(obstacleIn(step))),
      },
      {
        id: 'change.commit',
        rules: ['changes-after-own-commit'],
        uses: ['log', 'commitIndex', 'currentTerm'],
        source: say('source.correction'),
        ends: true,
        ran(step) {
          const { stable, commitIndex } = was(step);
          return asks(obstacleIn(step) === 'own-commit', `${termAt(stable.log, commitIndex)} ≠ ${stable.term}`);
        },
      },
      {
        id: 'change.invalid',
        rules: ['one-change-at-a-time'],
        ends: true,
        ran: (step) => asks(fired(step, 'must-wait')),
      },
      {
        id: 'change.catchUp',
        source: dissertation('4.2.1'),
        isIn,
        ends: true,
        ran: (step) => asks(started(step, 'catchUp')),
      },
      { id: 'change.append', uses: ['log'], ran: newVoters },
    ],
  },
  {
    id: 'catchUp',
    group,
    on: ['catchUp'],
    source: dissertation('4.2.1'),
    isFor,
    isIn,
    lines: [
      { ...ifRule('catchUp.silent', 'newcomers-given-up'), ends: true },
      { id: 'catchUp.slow', ran: (step) => started(step, 'catchUp') },
    ],
  },
  {
    id: 'copied',
    group,
    source: dissertation('4.2.1'),
    isFor,
    isIn,
    when: (step) =>
      step.event?.kind === 'message' && fired(step, 'round-was-slow', 'newcomers-given-up', 'newcomers-ready'),
    lines: [
      { ...ifRule('copied.slow', 'round-was-slow', 'newcomers-given-up'), ends: true },
      { id: 'change.append', rules: ['newcomers-ready'], uses: ['log'], ran: newVoters },
    ],
  },
  {
    id: 'changed',
    group,
    source: dissertation('4.3'),
    isFor,
    when: (step) => fired(step, 'majority-has-entry') && !fired(step, 'newcomers-ready'),
    lines: [
      { id: 'changed.joint', uses: ['log'], ran: (step) => decidesIf(newVoters(step) !== false) },
      { id: 'changed.removed', source: dissertation('4.2.2'), ran: (step) => decidesIf(passed(step, 'isRemoved')) },
    ],
  },
];

const ofTransfer = {
  group: 'group.transfer',
  source: dissertation('3.10'),
  isFor: ({ type }: RaftRequest): boolean => type === 'transfer',
};

export const transfer: readonly RaftHandler[] = [
  {
    ...ofTransfer,
    id: 'transfer',
    on: ['request'],
    when: (step) => leads(step) && requestOf(step)?.type === 'transfer',
    lines: [
      { ...ifRule('transfer.withdrawn', 'transfer-withdrawn'), ends: true },
      { id: 'transfer.needless', ends: true, ran: (step) => asks(!started(step, 'transferTimeout')) },
      { id: 'transfer.begin', ran: (step) => ({ value: namesOf(step.setup, leadOf(afterEvent(step)).heir) }) },
    ],
  },
  {
    ...ofTransfer,
    id: 'handing',
    lines: [
      { id: 'handing.busy', rules: ['must-wait'], ran: (step) => obstacleIn(step) === 'transfer' },
      { id: 'handing.tell', uses: ['matchIndex', 'log'], ran: (step) => deciding(sends(step, 'TimeoutNow')) },
      { id: 'handing.ends', rules: ['transfer-ends'], ran: (step) => fired(step, 'transfer-ends') },
    ],
  },
  {
    ...ofTransfer,
    id: 'timeoutNow',
    on: ['TimeoutNow'],
    when: ({ before }) => before.value === 'follower',
    lines: [olderTerm(ofTransfer.source), ifRule('timeoutNow.campaign', 'told-to-campaign')],
  },
];
