import type { Model } from '../../../engine/contract/model';
import type { MessageEvent } from '../../../engine/kernel/protocol';
import { withRules } from '../../shared/with-rules';
import { fastPaxos } from '../model/fast/protocol';
import { holds } from '../model/fast/rules';
import type { FastContext, FastPaxos } from '../model/fast/state';
import type { PaxosMessage } from '../model/state';
import { ballots, isLate, oneValue, withoutOldAnswers } from './one-value';

type State = FastPaxos['state'];

/** Whether an acceptor will never vote in a fast ballot again, even after a restart. */
function isPastFast({ durable: { promised, accepted }, config, rulesOff }: FastContext): boolean {
  const last = config.quorums.ballots;
  if (!holds(rulesOff, 'keeps-promise')) return false;
  const keepsVote = holds(rulesOff, 'one-vote-a-ballot') && holds(rulesOff, 'accepting-promises');
  return promised > last || (keepsVote && (accepted?.ballot ?? 0) >= last);
}

/** An acceptor needs offers and the votes of others only for fast ballots. The other roles count votes until they know the value. */
function essence(state: State): State {
  const { places, context }: State = withoutOldAnswers(state);
  const mayVote = places.acceptor !== undefined && !isPastFast(context);
  if (mayVote) return { places, context };
  const counts = context.learned === null && (places.proposer ?? places.learner) !== undefined;
  return { places, context: { ...context, open: 0, offered: null, heard: counts ? context.heard : {} } };
}

function isSpent(state: State, { message }: MessageEvent<PaxosMessage>): boolean {
  const { places, context } = state;
  const isOnlyAcceptor = (places.proposer ?? places.learner) === undefined;
  if (isOnlyAcceptor) return ['Propose', 'Any', 'Accepted'].includes(message.type) && isPastFast(context);
  // A proposer counts the votes of all ballots, and after a restart it counts again.
  return message.type !== 'Accepted' && isLate(state, message);
}

/** The disks after P1 has begun a ballot above the fast one. Nobody has voted, and only classic ballots can follow. */
function classic(acceptors: number, ballot = 2) {
  const promises = Array.from({ length: acceptors }, (_, i) => [`A${i + 1}`, { promised: ballot }]);
  return { acceptors, disks: { P1: { used: ballot }, ...Object.fromEntries(promises) } };
}

/** P2 can try a classic ballot after the fast one. */
const laterBallot = { fields: { acceptors: 3 }, isSettled: true, bounds: { detours: 2, growth: { ballots: 2 } } };

export const fastModel: Model<FastPaxos> = {
  ...oneValue<FastPaxos>(),
  protocol: fastPaxos,
  withRules,
  // The first ballot has reserved the second, so P1 can repair a collision without any growth.
  counters: ballots(0),
  essence,
  isSpent,
  // Both proposers hear every vote. With three acceptors, that makes millions of situations.
  small: { proposers: 2, acceptors: 2, learners: 0 },
  trials: {
    'keeps-promise': { isSettled: true, fields: { acceptors: 1 } },
    // The late proposal is that of P2 in ballot 4. P1 has ballot 5, and P2 then ballot 6.
    'accepting-promises': { fields: classic(3, 3), bounds: { losses: 3, detours: 0, growth: { ballots: 3 } } },
    'reports-accepted': laterBallot,
    'takes-newest-value': laterBallot,
    'quorums-meet': { fields: { ...classic(2), quorums: { classic: 1 } }, bounds: { growth: { ballots: 2 } } },
    'promise-on-disk': { fields: classic(1), bounds: { crashes: 1, restarts: 1, growth: { ballots: 2 } } },
    'one-value-a-ballot': { fields: classic(3), bounds: { detours: 2, growth: { ballots: 2 } } },
    'one-vote-a-ballot': { isSettled: true },
    // With three acceptors, a fast quorum has all of them. Then no report can differ from a chosen value.
    'takes-possible-value': {
      reaches: { 'two-values': {} },
      fields: { acceptors: 4 },
      isSettled: true,
      bounds: { detours: 2 },
    },
    'fast-quorums-meet': { fields: { acceptors: 3, quorums: 'small' }, isSettled: true },
  },
};
