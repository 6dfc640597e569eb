import { type Model, modelOf, type Plan, type Stake, wholeDisk } from '../../../engine/contract/model';
import { processId } from '../../../engine/kernel/ids';
import { toArray } from '../../../engine/kernel/vector';
import { isRunning, nameIn, type World } from '../../../engine/kernel/world';
import { forgetting } from '../../shared/forgetting';
import { withRules } from '../../shared/with-rules';
import { decisionAt, isBlocked, isParticipant, placeOf } from '../model/processes';
import { threePhaseCommit, twoPhaseCommit } from '../model/protocol';
import type { AtomicCommit, CommitSnapshot } from '../model/state';
import { isTwoPhase } from '../model/variants';

type Commit = Model<AtomicCommit>;

const returns = { crashes: 1, restarts: 1 };

const hasEnded = (place: string): boolean => place === 'committed' || place === 'aborted';

/** `patience` stops growing after three attempts. The next question or transfer sets the other fields again. */
function essence({ value, context }: CommitSnapshot): CommitSnapshot {
  const attempts = Math.min(context.attempts, 3);
  if (context.type === 'participant') {
    const forgotten = {
      change: 0,
      hasVoted: false,
      isRecovered: false,
      isCommittable: false,
      termination: null,
      attempts: 0,
    };
    return { value, context: hasEnded(value) ? { ...context, ...forgotten } : { ...context, attempts } };
  }
  const isAnnounced = context.decision !== null && context.client === null;
  return { value, context: isAnnounced ? { ...context, attempts, votes: {}, changes: {} } : { ...context, attempts } };
}

const blockedIn = (world: World<AtomicCommit>) =>
  world.processes.filter((each) => isParticipant(each) && isRunning(each));

const outcomesIn = ({ processes }: World<AtomicCommit>) =>
  processes.filter(isParticipant).flatMap((each) => decisionAt(placeOf(each)) ?? []);

/** A process knows the outcome once it acts on it. Before that, a crash can still erase what it has written. */
const knownIn = ({ processes }: World<AtomicCommit>) =>
  processes.filter(isRunning).flatMap((process) => {
    const { context } = process.state;
    const told = context.type === 'coordinator' && context.client === null ? context.decision : null;
    const outcome = decisionAt(placeOf(process)) ?? told;
    return outcome === null ? [] : [{ outcome, by: process.id }];
  });

const stake: Stake<AtomicCommit> = {
  bounds: [returns, { losses: 1 }],
  hasBegun: ({ processes }) => processes.some((each) => isRunning(each) && each.state.context.tx !== null),
  knownIn,
};

const family: Omit<Commit, 'protocol' | 'trials'> = {
  ownSteps: ['send'],
  requests: ({ config: { coordinator, participants } }) =>
    participants.slice(0, 1).map((payer) => ({ to: coordinator, request: { type: 'transfer', amount: 10, payer } })),
  takes: () => true,
  // Every participant can say No. Failing after a Yes is a fault, so it needs the request `fail`.
  choices({ context }, { type }) {
    const isFree = context.type === 'participant' && context.tx === null && !context.refuses;
    return isFree && (type === 'QUERY-TO-COMMIT' || type === 'CanCommit') ? [{ type: 'refuse' }] : [];
  },
  essence,
  sets: ['acks', 'told'],
  // A coordinator never asks twice, and never waits for acknowledgements again once it has forgotten the transaction.
  isSpent({ value, context }, { message: { type } }) {
    if (context.type !== 'coordinator' || !isTwoPhase(context.config)) return false;
    return type === 'VOTE'
      ? value !== 'waiting'
      : type === 'ACKNOWLEDGMENT' && (value === 'ended' || value === 'initial');
  },
  symmetry: {
    // Skeen's participants choose their backup by its number.
    alike: ({ config }, requests) =>
      config.variant === 'skeen'
        ? []
        : config.participants.filter((id) =>
            requests.every(({ request }) => request.type !== 'transfer' || request.payer !== id),
          ),
    ids: ['acks', 'told', 'to'],
    keyed: ['votes', 'changes'],
    fixed: ['config'],
  },
  // Without timers, a participant only answers. So does a coordinator that has announced its last decision.
  mayWrite({ context }, to) {
    if (!isTwoPhase(context.config) || context.config.cooperation) return true;
    if (context.type === 'participant') return to === context.config.coordinator;
    return context.decision === null || context.client !== null || context.queue.length > 0;
  },
  goals: [
    {
      id: 'blocked',
      bounds: { crashes: 1 },
      isAtRest: true,
      isReached: (world) => blockedIn(world).length > 0 && blockedIn(world).every((each) => isBlocked(world, each)),
      expectations: (world) => blockedIn(world).map(({ id }) => `${nameIn(world, id)} blocked`),
    },
    {
      id: 'two-outcomes',
      bounds: returns,
      harder: { crashes: 0, restarts: 0, cuts: 1 },
      isReached: (world) => new Set(outcomesIn(world)).size > 1,
    },
    { id: 'changed-decision', bounds: returns, isReached: (_, broken) => broken.includes('stable-decisions') },
  ],
  small: { participants: 3 },
  // A later transfer has other numbers and locks, so only the first has a stake.
  stake: () => stake,
};

const variant = (name: string) => ({ config: { variant: name } });

export const twoPhase: Commit = {
  ...family,
  protocol: twoPhaseCommit,
  variants: [
    { variant: 'presumed-nothing' },
    { variant: 'presumed-nothing', cooperation: 'on' },
    { variant: 'presumed-abort' },
    { variant: 'presumed-commit' },
  ],
  withRules,
  trials: {
    'prepared-before-yes': { bounds: returns },
    // The shortest run with a broken invariant only misinforms the client. This one splits the participants.
    'decision-before-sent': { goal: 'two-outcomes', bounds: returns },
    'commit-needs-all-yes': {},
    'decision-before-ack': { bounds: returns },
    'acks-before-forgetting': { bounds: returns },
    'collecting-before-query': { reaches: { 'two-outcomes': {} }, fields: variant('presumed-commit'), bounds: returns },
    // If all participants guessed alike, guessing would look better than waiting.
    'in-doubt-waits': { goal: 'two-outcomes', reaches: { 'two-outcomes': {} }, bounds: { crashes: 1 } },
  },
  lossTrials: [
    ...['record', wholeDisk].map((what) => ({ what, kind: 'coordinator' })),
    ...['record', wholeDisk].map((what) => ({ what, kind: 'participant' })),
  ].map(({ kind, what }) => ({ fields: { participants: 2 }, bounds: forgetting(kind, what) })),
};

const skeen = variant('skeen');

/** C decides, and all three processes crash before it can say so. C is the last. */
const totalFailure: Plan<AtomicCommit>['opening'] = [
  'settled',
  { type: 'request', process: processId(0), request: { type: 'transfer', amount: 10, payer: processId(1) } },
  ({ milestones }) => toArray(milestones).some(({ milestone }) => milestone === 'decided'),
  ...[1, 2, 0].map((id) => ({ type: 'crash', process: processId(id) }) as const),
];

export const threePhase: Commit = {
  ...family,
  protocol: threePhaseCommit,
  variants: [{ variant: 'skeen' }, { variant: 'book' }],
  // After a partition, and in the book's variant even after a crash, a timer can decide against the others.
  stake: ({ setup }) => ({ ...stake, goesOn: setup.config.variant === 'skeen' ? 'once' : 'always' }),
  withRules,
  trials: {
    'prepared-before-yes': { fields: skeen, bounds: returns },
    // Only the book's variant needs it, and there a crash splits the participants anyway.
    'decision-before-sent': { goal: 'changed-decision', fields: { participants: 2 }, bounds: returns },
    'commit-needs-all-yes': { fields: skeen },
    'precommit-before-commit': { fields: skeen, bounds: { crashes: 2 } },
    'backup-precommits-first': { fields: skeen, bounds: { crashes: 3 } },
    'recovered-asks': { fields: skeen, bounds: returns },
    // The rule is about a total failure. Without an opening, the shortest run has only one crash.
    'last-to-fail-decides': {
      fields: { ...skeen, participants: 2 },
      opening: totalFailure,
      requests: () => [],
      bounds: { restarts: 2 },
    },
    'timeout-commits': { goal: 'blocked', bounds: { crashes: 1 } },
  },
};

export const models = [modelOf(twoPhase), modelOf(threePhase)];
