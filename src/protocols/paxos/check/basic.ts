import { type Model, type Plan, wholeDisk } from '../../../engine/contract/model';
import { forgetting } from '../../shared/forgetting';
import { withRules } from '../../shared/with-rules';
import { paxos } from '../model/protocol';
import type { Paxos, PaxosSnapshot } from '../model/state';
import { ballots, isLate, oneValue, withoutOldAnswers } from './one-value';

/** A learner that knows the value counts no more votes. */
function essence(state: PaxosSnapshot): PaxosSnapshot {
  const { places, context } = withoutOldAnswers(state);
  return { places, context: places.learner === 'informed' ? { ...context, heard: {} } : context };
}

/** A proposer uses its ballot again for another value. Only a second copy of an old promise lets it get that far. */
const reusesBallot = (what: string): Plan<Paxos> => ({
  fields: { proposers: 1 },
  requests: ({ config }) =>
    config.proposers
      .slice(0, 1)
      .flatMap((to) => ['x', 'y'].map((value) => ({ to, request: { type: 'propose', value } }))),
  bounds: { ...forgetting('proposer', what), copies: 1, growth: { ballots: 1 } },
});

export const basicModel: Model<Paxos> = {
  ...oneValue<Paxos>(),
  protocol: paxos,
  withRules: (state) => withRules(withQuorumsThatMeet(state)),
  counters: {
    ballots: {
      ...ballots(2).ballots,
      // The first ballot of a proposer is its position among the proposers.
      least: ({ config }, requests) =>
        Math.max(0, ...requests.map(({ to }) => (to === null ? 0 : config.proposers.indexOf(to) + 1))),
    },
  },
  essence,
  isSpent: (state, { message }) => isLate(state, message),
  small: { proposers: 2, acceptors: 3, learners: 0 },
  trials: {
    'keeps-promise': {},
    // An acceptor must miss a ballot and then accept in it. With three acceptors, that takes a million situations.
    'accepting-promises': {
      reaches: { 'two-values': {} },
      fields: { acceptors: 2, quorums: { promise: 1, accept: 2 } },
      bounds: { growth: { ballots: 3 } },
    },
    'reports-accepted': {},
    'takes-newest-value': {},
    'quorums-meet': { fields: { quorums: { promise: 2, accept: 1 } } },
    'promise-on-disk': { bounds: { crashes: 1, restarts: 1, detours: 3 } },
    'one-value-a-ballot': {},
  },
  lossTrials: [
    ...['promise', 'accepted', wholeDisk].map((what) => ({ bounds: forgetting('acceptor', what) })),
    ...['ballot', wholeDisk].map(reusesBallot),
  ],
};

/** No machine asks for the rule about quorums, because it is about their sizes. */
function withQuorumsThatMeet(state: Paxos['state']): Paxos['state'] {
  const { config } = state.context;
  if (config.quorums.type !== 'sizes') return state;
  const accept = Math.max(config.quorums.accept, config.acceptors.length - config.quorums.promise + 1);
  return { ...state, context: { ...state.context, config: { ...config, quorums: { ...config.quorums, accept } } } };
}
