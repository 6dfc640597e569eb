import type { Value } from '../../../engine/contract/algorithm';
import { callsIn } from '../../../engine/kernel/code';
import type { Setup } from '../../../engine/kernel/world';
import {
  asks,
  countOf,
  decidesIf,
  deciding,
  did,
  namesOf,
  passed,
  reached,
  senderOf,
  started,
} from '../../shared/algorithm';
import { isPresumed, votesFor } from '../model/coordinator';
import { holds } from '../model/rules';
import type { AtomicCommit, CoordinatorContext } from '../model/state';
import {
  bernstein,
  byRule,
  type CommitLine,
  type CommitStep,
  decisions,
  doing,
  except,
  exitBy,
  handlersOf,
  mohan,
  only,
  ownChoice,
  type Part,
  posts,
  textbook,
  threePhase,
  twoPhase,
  writes,
} from './reading';

/** Two-phase and three-phase commit share these handlers. */
const source = bernstein('7.4–7.5');
const asksAfterRestart = ({ config }: Setup<AtomicCommit>): boolean =>
  config.variant === 'skeen' || (config.variant === 'book' && config.recovery === 'ask');
const repeats = ({ config }: Setup<AtomicCommit>): boolean => config.variant !== 'book' || config.recovery === 'ask';

/** What the coordinator knows once it has counted a message, before the next phase clears its counts. */
const counted = (step: CommitStep): CoordinatorContext =>
  (step.moves()[0]?.actions[0]?.after ?? step.after.context) as CoordinatorContext;

const acksIn = (step: CommitStep): Value => {
  const { told, acks } = counted(step);
  return countOf(told.filter((id) => acks.includes(id)).length, told.length);
};

const onRequest: Part = {
  id: 'transfer',
  on: ['request'],
  source: ownChoice,
  lines: [
    { id: 'transfer.invalid', ends: true, ran: (step) => asks(did(step, 'refuseRequest')) },
    exitBy('transfer.queue', 'waits-in-queue'),
  ],
};

const asking: Part = {
  id: 'begin',
  source,
  lines: [
    {
      id: 'begin.collecting',
      rules: ['collecting-before-query'],
      uses: ['log'],
      source: mohan('4'),
      isIn: only('presumed-commit'),
      ran: (step) => did(step, 'writeCollecting') && writes(step, 'askEveryone'),
    },
    { id: 'begin.record', uses: ['log'], isIn: threePhase, ran: doing('beginTransaction', 'beginQueued') },
    {
      id: 'begin.query',
      rules: ['asks-everyone'],
      isIn: twoPhase,
      ran: (step) => deciding(posts(step, 'QUERY-TO-COMMIT')),
    },
    {
      id: 'begin.canCommit',
      rules: ['asks-everyone'],
      isIn: threePhase,
      ran: (step) => deciding(posts(step, 'CanCommit')),
    },
    { id: 'begin.timer', ran: (step) => started(step, 'votes') },
  ],
};

const allYes = (id: string): CommitLine => ({
  id,
  rules: ['commit-needs-all-yes', 'all-voted-yes'],
  uses: ['vote', 'Yes'],
  ends: true,
  ran(step) {
    const yes = countOf(votesFor(counted(step), 'YES'), step.setup.config.participants.length);
    return deciding(asks(passed(step, 'mayCommit', 'mayPrecommit'), yes));
  },
});

const counting: Part = {
  id: 'votes',
  source,
  when: (step) =>
    did(step, 'countVote', 'missVotes') ||
    callsIn(step).length > 0 ||
    passed(step, 'mustAbort', 'mayCommit', 'mayPrecommit'),
  lines: [
    {
      id: 'votes.decide',
      writable: 'decide',
      uses: ['Yes', 'No'],
      ran: () => true,
      body: [
        { ...exitBy('votes.missing', 'votes-missing', 'missing'), partOf: 'decide', uses: ['Yes'] },
        {
          ...exitBy('votes.no', 'some-voted-no', 'no'),
          partOf: 'decide',
          rules: ['some-voted-no', 'commit-needs-all-yes'],
          uses: ['vote', 'No'],
        },
        { ...allYes('votes.commit'), partOf: 'decide', isIn: twoPhase },
        { ...allYes('votes.precommit'), isIn: threePhase },
        { id: 'votes.wait', partOf: 'decide', ran: () => true },
      ],
      rules: ['some-voted-no'],
    },
  ],
};

const sendPreCommit: CommitLine = { id: 'precommit.send', ran: (step) => posts(step, 'PreCommit') };

/** The two variants differ in what a missing ACK means. */
const onAck = (timeout: CommitLine): Omit<Part, 'source'> => ({
  id: 'acked',
  when: (step) => did(step, 'countPreCommitAck', 'missAcks', 'takeSilentForDead') || passed(step, 'isAllAcknowledged'),
  lines: [
    { ...timeout, uses: ['acks'] },
    {
      id: 'acked.all',
      rules: ['precommit-acknowledged'],
      uses: ['acks'],
      ends: true,
      ran: (step) => deciding(asks(passed(step, 'isAllAcknowledged'), acksIn(step))),
    },
    { id: 'votes.wait', ran: () => true },
  ],
});

const precommitting: readonly Part[] = [
  { id: 'precommit', source: textbook, isIn: only('book'), lines: [sendPreCommit] },
  { ...onAck(exitBy('acked.abort', 'acks-missing-abort', 'missing')), source: textbook, isIn: only('book') },
  {
    id: 'precommit',
    source: bernstein('7.5'),
    isIn: only('skeen'),
    lines: [
      {
        id: 'precommit.write',
        rules: ['precommit-before-commit'],
        uses: ['log'],
        ran: (step) => did(step, 'writePrecommit') && writes(step, 'sendPreCommit'),
      },
      { ...sendPreCommit, rules: ['precommit-before-commit'] },
      {
        id: 'precommit.skip',
        isIn: ({ rulesOff }) => !holds(rulesOff, 'precommit-before-commit'),
        ran: (step) => passed(step, 'mayCommit'),
      },
    ],
  },
  { ...onAck(exitBy('acked.commit', 'acks-missing-commit', 'missing')), source: bernstein('7.5'), isIn: only('skeen') },
];

const record = (id: string, ...actions: readonly string[]): CommitLine => ({
  id,
  rules: ['decision-before-sent'],
  uses: ['decision', 'log'],
  ran: (step) => did(step, ...actions) && writes(step, 'announce'),
});

const announcing: Part = {
  id: 'decide',
  source,
  when: doing('decideCommit', 'decideAbort', 'announce'),
  lines: [
    { ...record('record.both', 'decideCommit', 'decideAbort'), isIn: only('presumed-nothing') },
    { ...record('record.commit', 'decideCommit'), isIn: except('presumed-nothing') },
    { id: 'record.noAbort', source: mohan('3'), isIn: only('presumed-abort'), ran: doing('decideAbort') },
    { id: 'record.lazyAbort', isIn: except('presumed-nothing', 'presumed-abort'), ran: doing('decideAbort') },
    {
      id: 'decide.send',
      uses: ['decision', 'log'],
      ran: (step) => deciding(posts(step, ...decisions), step.event?.kind === 'synced'),
    },
    { id: 'decide.answer', ran: (step) => reached(step, 'answered') !== undefined },
  ],
};

const presumed = (id: string): CommitLine => ({
  id,
  rules: ['forgets'],
  uses: ['decision'],
  ends: true,
  ran: (step) => decidesIf(did(step, 'forget') && isPresumed(counted(step))),
});

const ending: Part = {
  id: 'end',
  source: mohan('2'),
  when: doing('countAck', 'repeatDecision', 'stopWaiting', 'forget'),
  lines: [
    { ...presumed('end.abort'), source: mohan('3'), isIn: only('presumed-abort') },
    { ...presumed('end.commit'), source: mohan('4'), isIn: only('presumed-commit') },
    { ...presumed('end.early'), source: textbook, isIn: only('book') },
    {
      id: 'end.count',
      rules: ['ack-counted'],
      uses: ['acks'],
      ran: (step) => did(step, 'countAck') && { value: namesOf(step.setup, senderOf(step)) },
    },
    {
      id: 'end.all',
      rules: ['acks-before-forgetting', 'all-acknowledged', 'forgets'],
      uses: ['acks'],
      ends: true,
      ran: (step) => deciding(asks(did(step, 'forget'), acksIn(step))),
    },
    { ...byRule('end.repeat', 'repeats-decision', 'missing'), uses: ['acks'], isIn: repeats },
    { ...byRule('end.stop', 'stops-waiting', 'missing'), source: ownChoice, isIn: (setup) => !repeats(setup) },
  ],
};

const onAsked: Part = {
  id: 'asked',
  on: ['DECISION-REQUEST'],
  source,
  lines: [
    { ...exitBy('asked.open', 'still-open'), uses: ['tx', 'decision'] },
    { ...exitBy('asked.known', 'answers-decision', 'decision'), uses: ['tx', 'log'] },
    {
      id: 'asked.abort',
      rules: ['presumes-abort', 'recovers-undecided'],
      uses: ['tx', 'log'],
      source: mohan('3'),
      isIn: except('presumed-commit'),
      ran: (step) => posts(step, 'ROLLBACK', 'Abort'),
    },
    {
      id: 'asked.commit',
      rules: ['presumes-commit'],
      uses: ['tx', 'log'],
      source: mohan('4'),
      isIn: only('presumed-commit'),
      ran: (step) => posts(step, 'COMMIT'),
    },
  ],
};

const onStart: Part = {
  id: 'start',
  on: ['start'],
  source,
  lines: [
    { ...exitBy('start.decided', 'recovers-decision', 'decision'), uses: ['log'] },
    { ...exitBy('start.ask', 'asks-decision'), uses: ['log'], source: bernstein('7.5'), isIn: asksAfterRestart },
    { ...exitBy('start.undecided', 'recovers-undecided'), uses: ['log'] },
    { id: 'start.idle', ran: () => true },
  ],
};

const recovering: Part = {
  id: 'recovering',
  on: ['decision', 'doCommit', 'Abort'],
  source: bernstein('7.5'),
  isIn: asksAfterRestart,
  when: doing('adopt', 'askParticipants'),
  lines: [
    exitBy('recovering.adopt', 'decision-known', 'decision'),
    byRule('recovering.again', 'asks-decision', 'asked'),
  ],
};

export const coordinator = handlersOf('coordinator', 'group.coordinator', [
  onRequest,
  asking,
  counting,
  ...precommitting,
  announcing,
  ending,
  onAsked,
  onStart,
  recovering,
]);
