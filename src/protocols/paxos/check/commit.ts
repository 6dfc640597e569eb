import type { Model, Stake } from '../../../engine/contract/model';
import type { MessageEvent } from '../../../engine/kernel/protocol';
import type { Trace } from '../../../engine/kernel/trace';
import { toArray } from '../../../engine/kernel/vector';
import { isRunning, nameIn, positionOf, type Running, sidesOf, type World } from '../../../engine/kernel/world';
import { stakeFaults } from '../../shared/stake-faults';
import { withRules } from '../../shared/with-rules';
import { isTwoPhase } from '../model/commit/participant';
import { paxosCommit } from '../model/commit/protocol';
import { holds } from '../model/commit/rules';
import type { CommitMessage, CommitSnapshot, PaxosCommit } from '../model/commit/state';
import { isEnough } from '../model/is-enough';
import { ballots } from './one-value';

/** Each new ballot starts without promises. Once a process knows the outcome, it counts nothing any more. */
function essence({ places, context }: CommitSnapshot): CommitSnapshot {
  const { stable, rulesOff, heard, promises, seen } = context;
  const known = { ...context, proposal: null, refuses: context.refuses && stable.vote === null };
  if (places.leader === 'decided' || stable.outcome !== null)
    return { places, context: { ...known, refuses: false, asked: 0, ballot: 0, promises: [], seen: 0, heard: [] } };
  return {
    places,
    context: {
      ...known,
      promises: places.leader === 'preparing' ? promises : [],
      seen: places.leader === 'waiting' ? seen : 0,
      // If quorums do not meet, the reports can show two chosen votes. Then the first one counts.
      heard: holds(rulesOff, 'quorums-meet') ? heard.toSorted((a, b) => a.from - b.from) : heard,
    },
  };
}

/** Votes, outcomes and promises are on disk, and a leader never uses a ballot again. */
function isSpent({ places, context }: CommitSnapshot, { message }: MessageEvent<CommitMessage>): boolean {
  const { durable, ballot, rulesOff } = context;
  if (durable.outcome !== null) return true;
  switch (message.type) {
    case 'Prepare':
      return durable.vote !== null;
    case 'Vote':
      return durable.promised > 0 && holds(rulesOff, 'keeps-promise') && !isTwoPhase(context);
    case 'Promise':
      return message.ballot !== ballot || places.leader !== 'preparing';
    case 'Refused':
      return message.ballot !== ballot || (places.leader !== 'preparing' && places.leader !== 'proposing');
    default:
      return false;
  }
}

const participantsIn = ({ processes }: World<PaxosCommit>) =>
  processes.filter(isRunning).filter(({ kind }) => kind === 'participant');

/**
 * Whether a participant waits in vain while no message is in flight. On its side of any cut, no leader knows the
 * outcome, and the acceptors are too few for a new ballot. So no timer can help it.
 */
function isBlocked(world: World<PaxosCommit>, participant: Running<PaxosCommit>): boolean {
  const sides = sidesOf(world, 1);
  const side = sides[positionOf(world, participant.id)];
  const group = world.processes.filter((_, position) => sides[position] === side).filter(isRunning);
  const ids = group.map(({ id }) => id);
  return (
    participant.state.places.participant === 'prepared' &&
    participant.disk.stable.vote === 'prepared' &&
    !isEnough(world.setup.config, 'promise', ids) &&
    group.every(({ state }) => state.context.decision === null)
  );
}

/** Commit or abort. After a fault, the coordinator may be unable to begin a new ballot. Then each acceptor gets its turn. */
function stake({ setup: { config }, interventions }: Trace<PaxosCommit>): Stake<PaxosCommit> {
  const turns = toArray(interventions).every(({ act }) => act.type === 'request') ? 1 : config.leaders.length;
  return {
    bounds: stakeFaults({ ballots: turns, questions: turns - 1 }),
    hasBegun: ({ processes }) => processes.filter(isRunning).some(({ state }) => state.context.stable.vote !== null),
    knownIn: ({ processes }) =>
      processes.filter(isRunning).flatMap(({ id: by, state: { context } }) => {
        const outcome = context.decision ?? context.stable.outcome;
        return outcome === null ? [] : [{ outcome, by }];
      }),
  };
}

const returns = { crashes: 1, restarts: 1 };

export const commitModel: Model<PaxosCommit> = {
  protocol: paxosCommit,
  withRules,
  suspicions: ['retry', 'patience'],
  counters: {
    ...ballots(1),
    questions: { of: ({ context }) => context.asked, usual: 1 },
  },
  requests: ({ config }) =>
    config.participants.slice(0, 1).map((to) => ({ to, request: { type: 'transfer', amount: 10 } })),
  takes: ({ places }) => places.participant !== undefined,
  choices: ({ context }, { type }) =>
    type === 'Prepare' && context.stable.vote === null && !context.refuses ? [{ type: 'refuse' }] : [],
  essence,
  isSpent,
  goals: [
    { id: 'two-outcomes', bounds: { detours: 3 }, isReached: (_, broken) => broken.includes('same-outcome') },
    {
      id: 'blocked',
      bounds: { crashes: 1, detours: 1 },
      harder: { crashes: 2 },
      isAtRest: true,
      isReached: (world) =>
        participantsIn(world).length > 0 && participantsIn(world).every((each) => isBlocked(world, each)),
      expectations: (world) => participantsIn(world).map(({ id }) => `${nameIn(world, id)} prepared`),
    },
  ],
  small: { participants: 2, acceptors: 3 },
  trials: {
    'vote-on-disk': { bounds: { ...returns, growth: { ballots: 0, questions: 0 } } },
    'needs-all-prepared': {
      reaches: { 'two-outcomes': {} },
      fields: { participants: 3 },
      bounds: { growth: { ballots: 0, questions: 0 } },
    },
    'free-is-aborted': {},
    'takes-newest-value': {},
    'reports-accepted': {},
    'keeps-promise': {},
    'quorums-meet': { fields: { quorums: 'small' } },
    'accepted-on-disk': { bounds: { ...returns, detours: 2, growth: { questions: 0 } } },
  },
  stake,
};
