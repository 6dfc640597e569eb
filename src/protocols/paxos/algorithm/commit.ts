import type { Algorithm, Handler, Handling, Outcome, Value } from '../../../engine/contract/algorithm';
import { nameIn } from '../../../engine/kernel/world';
import {
  asks,
  decidesIf,
  deciding,
  did,
  effectsOf,
  fired,
  namesOf,
  none,
  reached,
  sends,
  started,
} from '../../shared/algorithm';
import {
  awaitsDisk,
  byRule,
  contextAfter,
  contextBefore,
  factText,
  idsIn,
  isOn,
  runOf,
  tallyText,
} from '../../shared/line-values';
import { isTwoPhase } from '../model/commit/participant';
import type { CommitContext, CommitMessage, PaxosCommit, Votes } from '../model/commit/state';
import { chosenFrom } from '../model/commit/votes';
import { commitVariables } from './card-variables';
import { answersOf, catalogue, onDisk, sendersOf, sendsOnceSaved } from './reading';

// A leader that is an acceptor too handles its messages to itself within the step. So actions select most handlers, not events.

type Step = Handling<PaxosCommit>;

const source = 'Gray, Lamport 2006, §4.2';
const consensus = 'Gray, Lamport 2006, §4.1';

/** Whether an action of the acceptor has refused its ballot, and what it has compared. */
function refusal(step: Step, action: string, sign: string): Outcome | false {
  const run = runOf(step, action);
  const decision = run?.effects.find((effect) => effect.type === 'because');
  return (
    decision !== undefined &&
    decidesIf(decision.rule === 'refuses', `${decision.facts.ballot} ${sign} ${run?.before.stable.promised}`)
  );
}

/** What an action sends or queues for the disk, also to its own process. */
function sendsIn(step: Step, action: string, type: CommitMessage['type']): Outcome | false {
  const run = runOf(step, action);
  const isQueued = run?.after.unsaved.at(-1)?.promises.some(({ message }) => message.type === type) === true;
  return sends({ ...step, effects: run?.effects ?? [] }, type) || (isQueued && awaitsDisk);
}

const votesText = (votes: Votes): Value => tallyText(votes.flatMap((vote) => vote?.value ?? []));
const chosenIn = ({ config, heard }: CommitContext): Value =>
  tallyText(chosenFrom(config, heard).flatMap((value) => value ?? []));
const decisionIn = (step: Step) => (reached(step, 'decided') ?? reached(step, 'finished'))?.decision;
const requestIn = ({ event }: Step) => (event?.kind === 'request' ? event.request.type : null);

const voting: readonly Handler<PaxosCommit>[] = [
  {
    id: 'commit.request',
    group: 'group.vote',
    source,
    on: ['request'],
    when: (step) => !fired(step, 'votes'),
    lines: [
      {
        id: 'commit.request.error',
        ends: true,
        ran: (step) => asks(effectsOf(step, 'reply').some(({ result }) => result.error !== null)),
      },
      { id: 'commit.request.read', uses: ['balance'], ran: (step) => requestIn(step) === 'read' },
      { id: 'commit.request.refuse', ran: (step) => requestIn(step) === 'refuse' },
    ],
  },
  {
    id: 'commit.vote',
    group: 'group.vote',
    source,
    when: (step) => fired(step, 'votes'),
    lines: [
      {
        id: 'commit.vote.cast',
        rules: ['votes'],
        uses: ['vote'],
        ran: (step) => deciding(byRule(step, 'votes', 'value')),
      },
      {
        id: 'commit.vote.quorum',
        isIn: ({ config }) => config.voteTo !== 'all',
        rules: ['vote-on-disk'],
        ran: (step) => sendsOnceSaved(step, 'Vote'),
      },
      {
        id: 'commit.vote.all',
        isIn: ({ config }) => config.voteTo === 'all',
        rules: ['vote-on-disk'],
        ran: (step) => sendsOnceSaved(step, 'Vote'),
      },
      {
        id: 'commit.vote.begin',
        isIn: (setup) => !isTwoPhase(setup),
        ran: (step) => sendsIn(step, 'takeRequest', 'BeginCommit'),
      },
      { id: 'commit.vote.wait', ran: (step) => asks(started(step, 'patience')) },
    ],
  },
  {
    id: 'commit.ask',
    group: 'group.vote',
    source,
    when: (step) => did(step, 'askForVotes'),
    lines: [
      { id: 'commit.ask.send', ran: (step) => deciding(sends(step, 'Prepare') || true) },
      {
        id: 'timer',
        isIn: (setup) => !setup.config.direct || isTwoPhase(setup),
        ran: (step) => started(step, 'retry'),
      },
    ],
  },
  {
    id: 'commit.take',
    group: 'group.vote',
    source,
    when: (step) => did(step, 'takeVote'),
    lines: [
      {
        id: 'commit.take.late',
        rules: ['keeps-promise', 'refuses'],
        uses: ['promised'],
        ends: true,
        ran: (step) => isOn(step, 'keeps-promise') && refusal(step, 'takeVote', '<'),
      },
      {
        id: 'commit.take.note',
        rules: ['accepts'],
        uses: ['value', 'accepted'],
        ran: (step) => byRule(step, 'accepts', 'value'),
      },
      {
        id: 'commit.take.complete',
        uses: ['value', 'accepted'],
        ran: (step) => asks(sendsIn(step, 'takeVote', 'Accepted') !== false),
        body: [
          {
            id: 'commit.take.leader',
            isIn: ({ config }) => !config.direct,
            rules: ['accepted-on-disk'],
            ran: (step) => sendsIn(step, 'takeVote', 'Accepted'),
          },
          {
            id: 'commit.take.direct',
            isIn: ({ config }) => config.direct,
            rules: ['accepted-on-disk'],
            ran: (step) => sendsIn(step, 'takeVote', 'Accepted'),
          },
        ],
      },
    ],
  },
  { ...onDisk(source), group: 'group.vote' },
];

const laterBallots: readonly Handler<PaxosCommit>[] = [
  {
    id: 'commit.doubt',
    group: 'group.prepare',
    source,
    on: ['patience'],
    lines: [
      { id: 'commit.doubt.ask', rules: ['asks-next-leader'], ran: (step) => deciding(sends(step, 'Finish')) },
      { id: 'timer', ran: (step) => started(step, 'patience') },
    ],
  },
  {
    id: 'commit.begin',
    group: 'group.prepare',
    source: consensus,
    when: (step) => did(step, 'prepare', 'tellOutcome'),
    lines: [
      { id: 'commit.begin.known', uses: ['decision'], ends: true, ran: (step) => asks(did(step, 'tellOutcome')) },
      { id: 'begin.ballot', uses: ['ballot'], ran: (step) => deciding({ value: contextAfter(step).ballot }) },
      { id: 'commit.begin.send', ran: (step) => sendsIn(step, 'prepare', 'NewBallot') },
      { id: 'timer', ran: (step) => started(step, 'retry') },
    ],
  },
  {
    id: 'commit.ballot',
    group: 'group.prepare',
    source: consensus,
    when: (step) => did(step, 'answerBallot'),
    lines: [
      {
        id: 'commit.ballot.old',
        rules: ['refuses'],
        uses: ['ballot', 'promised'],
        ends: true,
        ran: (step) => refusal(step, 'answerBallot', '≤'),
      },
      {
        id: 'commit.ballot.promise',
        rules: ['promises'],
        uses: ['ballot', 'promised'],
        ran: (step) => deciding(byRule(step, 'promises', 'ballot')),
      },
      {
        id: 'prepare.report',
        rules: ['reports-accepted'],
        ran: (step) => isOn(step, 'reports-accepted') && { value: votesText(contextBefore(step).stable.votes) },
      },
      { id: 'prepare.send', rules: ['accepted-on-disk'], ran: (step) => sendsIn(step, 'answerBallot', 'Promise') },
    ],
  },
  {
    id: 'promise',
    group: 'group.prepare',
    source: consensus,
    on: ['Promise', 'synced'],
    when: (step) => did(step, 'notePromise'),
    lines: [
      {
        id: 'promise.quorum',
        rules: ['quorums-meet'],
        uses: ['promises'],
        ran: (step) =>
          deciding(asks(did(step, 'propose'), answersOf(step, 'promise', sendersOf(contextAfter(step).promises)))),
      },
    ],
  },
  {
    id: 'refused',
    group: 'group.prepare',
    source: consensus,
    when: (step) => did(step, 'noteRefusal'),
    lines: [
      {
        id: 'refused.note',
        rules: ['tries-again'],
        uses: ['ballot', 'promised'],
        ran: (step) => deciding(byRule(step, 'tries-again', 'seen')),
      },
      { id: 'refused.wait', ran: (step) => started(step, 'retry') },
    ],
  },
  {
    id: 'propose',
    group: 'group.accept',
    source: consensus,
    when: (step) => did(step, 'propose'),
    lines: [
      {
        id: 'commit.propose.reported',
        rules: ['takes-newest-value', 'finds-all-votes'],
        uses: ['promises'],
        ran(step) {
          const free = idsIn(reached(step, 'proposed')?.free);
          return deciding({
            value: namesOf(
              step.setup,
              step.setup.config.participants.filter((id) => !free.includes(id)),
            ),
          });
        },
      },
      {
        id: 'commit.propose.free',
        rules: ['free-is-aborted'],
        uses: ['promises'],
        ran: (step) =>
          fired(step, 'free-is-aborted') &&
          deciding({ value: namesOf(step.setup, idsIn(reached(step, 'proposed')?.free)) }),
      },
      { id: 'commit.propose.send', ran: (step) => sendsIn(step, 'propose', 'Accept') },
    ],
  },
  {
    id: 'accept',
    group: 'group.accept',
    source: consensus,
    when: (step) => did(step, 'answerAccept'),
    lines: [
      {
        id: 'older',
        rules: ['keeps-promise', 'refuses'],
        uses: ['ballot', 'promised'],
        ends: true,
        ran: (step) => isOn(step, 'keeps-promise') && refusal(step, 'answerAccept', '<'),
      },
      {
        id: 'commit.accept.note',
        rules: ['accepts'],
        uses: ['ballot', 'accepted'],
        ran: (step) => deciding({ value: votesText(contextAfter(step).stable.votes) }, !did(step, 'propose')),
      },
      {
        id: 'commit.accept.send',
        rules: ['accepted-on-disk'],
        ran: (step) => sendsIn(step, 'answerAccept', 'Accepted'),
      },
    ],
  },
];

const learning: readonly Handler<PaxosCommit>[] = [
  {
    id: 'accepted',
    group: 'group.learn',
    source,
    when: (step) => did(step, 'hearAccepted') && contextBefore(step).decision === null,
    lines: [
      {
        id: 'commit.count',
        rules: ['everything-chosen'],
        uses: ['chosen'],
        ran: (step) => ({ value: chosenIn(contextAfter(step)) }),
      },
      {
        id: 'commit.commit',
        rules: ['needs-all-prepared'],
        uses: ['chosen', 'decision'],
        ran: (step) => decidesIf(decisionIn(step) === 'commit'),
      },
      {
        id: 'commit.abort',
        uses: ['chosen', 'decision'],
        ran: (step) => decisionIn(step) !== 'commit' && decidesIf(decisionIn(step) === 'abort'),
      },
      { id: 'commit.announce', ran: (step) => sends(step, 'Commit', 'Abort') },
    ],
  },
  {
    id: 'commit.outcome',
    group: 'group.learn',
    source,
    when: (step) => !fired(step, 'votes'),
    lines: [
      {
        id: 'commit.outcome.leader',
        uses: ['decision'],
        ran: (step) => did(step, 'learnCommit', 'learnAbort') && { value: contextAfter(step).decision ?? none },
      },
      {
        id: 'commit.outcome.write',
        uses: ['outcome', 'balance'],
        ran: (step) =>
          reached(step, 'finished') !== undefined &&
          deciding({ value: factText(decisionIn(step)) }, !did(step, 'hearVotes')),
      },
      { id: 'commit.outcome.unlock', ran: (step) => step.event !== null && did(step, 'unlock') },
    ],
  },
  {
    id: 'multi.start',
    group: 'group.learn',
    source: 'Gray, Lamport 2006, §3.1',
    on: ['start'],
    lines: [
      { id: 'commit.start.read', ran: () => true },
      { id: 'commit.start.wait', uses: ['vote', 'outcome'], ran: (step) => asks(started(step, 'patience')) },
    ],
  },
];

export const commit: Algorithm<PaxosCommit> = {
  catalogue,
  linesOfClaims: {
    saidYes: ['commit.vote.cast'],
    saidNo: ['commit.vote.cast'],
    'fixed.commit': ['commit.take.note', 'commit.accept.note'],
    'fixed.abort': ['commit.take.note', 'commit.accept.note'],
    broken: ['commit.take.note', 'commit.accept.note'],
    commits: ['commit.outcome.write'],
    undoes: ['commit.outcome.write'],
  },
  fitsClaim({ kind, says: { values } }, step) {
    const name = kind === 'fixed.abort' ? values.who1 : values.participant;
    const i = step.setup.config.participants.findIndex((id) => nameIn(step, id) === name);
    return i < 0 || step.before.context.stable.votes[i] !== step.after.context.stable.votes[i];
  },
  cardVariables: commitVariables,
  variables({ places, context }, setup) {
    const { stable, ballot, promises, decision } = context;
    return {
      ...(places.participant && {
        vote: stable.vote ?? none,
        outcome: stable.outcome ?? none,
        balance: stable.balance,
      }),
      ...(places.acceptor && { promised: stable.promised, accepted: votesText(stable.votes) }),
      ...(places.leader && { ballot, promises: namesOf(setup, sendersOf(promises)), decision: decision ?? none }),
      ...((places.leader || setup.config.direct) && { chosen: chosenIn(context) }),
    };
  },
  handlers: [...voting, ...laterBallots, ...learning],
};
