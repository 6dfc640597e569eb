import type { Algorithm, Handler, Handling, Line, Value } from '../../../engine/contract/algorithm';
import { asks, decidesIf, deciding, did, factsOf, fired, none, reached, sends, started } from '../../shared/algorithm';
import { awaitsDisk, byRule, contextAfter, contextBefore, factText, isOn, tallyText } from '../../shared/line-values';
import type { FastPaxos, Recovery } from '../model/fast/state';
import { votesIn } from '../model/fast/votes';
import {
  accept,
  answer,
  basic,
  beginBallot,
  checkChosen,
  countVote,
  noteWish,
  onAccept,
  onAccepted,
  onPrepare,
  onPromise,
  onRefused,
  onTimeout,
  proposedValue,
  sendAccept,
} from './basic';
import { fastVariables } from './card-variables';
import { catalogue, madeSimple, onDisk } from './reading';

type Step = Handling<FastPaxos>;

const source = 'Fast Paxos, §3.1';

const recoversBy =
  (recovery: Recovery): NonNullable<Line<FastPaxos>['isIn']> =>
  ({ config }) =>
    config.recovery === recovery;

const pickIn = (step: Step) => factsOf(step, 'takes-possible-value', 'takes-newest-value', 'value-is-free');

/** A step names its rule even if that is off. */
const isForced = (step: Step): boolean =>
  !fired(step, 'value-is-free') &&
  isOn(step, 'takes-newest-value') &&
  (isOn(step, 'takes-possible-value') || [pickIn(step)?.votes].flat().length === 1);

const onWish: Handler<FastPaxos> = {
  id: 'wish',
  group: 'group.fast',
  source,
  when: (step) => did(step, 'noteWish'),
  lines: [noteWish],
};

const open: Handler<FastPaxos> = {
  id: 'open',
  group: 'group.fast',
  source,
  lines: [
    {
      id: 'open.free',
      rules: ['opens-ballot', 'takes-newest-value'],
      uses: ['ballot', 'promises'],
      ran: (step) => decidesIf(fired(step, 'opens-ballot')),
      body: [{ id: 'open.send', ran: (step) => sends(step, 'Any') }],
    },
  ],
};

const offer: Handler<FastPaxos> = {
  id: 'offer',
  group: 'group.fast',
  source,
  when: (step) => did(step, 'offer'),
  lines: [
    {
      id: 'offer.send',
      // This takes the place of asking the main proposer.
      rules: ['asks-main'],
      uses: ['wanted'],
      ran: (step) => deciding(sends(step, 'Propose')),
    },
    { id: 'timer', ran: (step) => started(step, 'retry') },
  ],
};

const onValue: Handler<FastPaxos> = {
  id: 'value',
  group: 'group.fast',
  source,
  on: ['Any', 'Propose'],
  lines: [
    {
      id: 'value.wait',
      rules: ['takes-first-value'],
      uses: ['any'],
      ends: true,
      ran: (step) => asks(!fired(step, 'refuses', 'one-vote-a-ballot', 'takes-first-value')),
    },
    {
      id: 'value.older',
      rules: ['keeps-promise', 'refuses'],
      uses: ['any', 'promised'],
      ends: true,
      ran: (step) =>
        isOn(step, 'keeps-promise') &&
        asks(
          fired(step, 'refuses'),
          `${factsOf(step, 'refuses', 'one-vote-a-ballot', 'takes-first-value')?.ballot} < ${contextBefore(step).stable.promised}`,
        ),
    },
    voteOnce('value.voted'),
    ...accept,
  ],
};

function voteOnce(id: string): Line<FastPaxos> {
  return {
    id,
    rules: ['one-vote-a-ballot'],
    uses: ['accepted'],
    ends: true,
    ran: (step) => isOn(step, 'one-vote-a-ballot') && asks(fired(step, 'one-vote-a-ballot')),
  };
}

const onVote: Handler<FastPaxos> = {
  ...onAccepted,
  group: 'group.fast',
  source,
  lines: [
    countVote,
    {
      ...checkChosen,
      id: 'accepted.fast',
      rules: ['quorum-accepted', 'fast-quorums-meet'],
      body: checkChosen.body?.slice(0, 1) ?? [],
    },
  ],
};

/** The votes of the ballot that has failed. */
function splitVotes(step: Step): Value {
  const ballot = Number(reached(step, 'collided')?.ballot ?? Number(factsOf(step, 'votes-are-promises')?.ballot) - 1);
  return tallyText(votesIn(contextAfter(step), ballot).flatMap(({ value, by }) => by.map(() => value)));
}

const recover: Handler<FastPaxos> = {
  id: 'collision',
  group: 'group.recovery',
  source: 'Fast Paxos, §3.2',
  when: (step) => did(step, 'noteCollision') || fired(step, 'votes-are-promises'),
  lines: [
    { id: 'collision.split', ran: (step) => ({ value: splitVotes(step) }) },
    { id: 'collision.restart', isIn: recoversBy('restart'), ran: (step) => deciding(did(step, 'prepare')) },
    {
      id: 'collision.reuse',
      isIn: ({ config }) => config.recovery !== 'restart',
      rules: ['votes-are-promises'],
      ran: (step) => byRule(step, 'votes-are-promises', 'ballot'),
    },
    {
      id: 'collision.vote',
      isIn: recoversBy('uncoordinated'),
      rules: ['takes-possible-value'],
      uses: ['accepted'],
      ran: (step) => deciding(byRule(step, 'votes-are-promises', 'value')),
    },
    { id: 'accept.send', isIn: recoversBy('uncoordinated'), ran: () => awaitsDisk },
  ],
};

const propose: Handler<FastPaxos> = {
  id: 'propose',
  group: 'group.accept',
  source: 'Fast Paxos, rule O4',
  when: (step) => did(step, 'propose'),
  lines: [
    {
      id: 'pick.votes',
      rules: ['takes-newest-value'],
      ran: (step) => ({ value: isOn(step, 'takes-newest-value') ? factText(pickIn(step)?.votes) : none }),
    },
    {
      id: 'pick.forced',
      rules: ['takes-possible-value'],
      uses: ['promises'],
      ran: (step) => (isForced(step) ? decidesIf(true, proposedValue(step)) : asks(false)),
    },
    {
      id: 'pick.free',
      rules: ['value-is-free'],
      uses: ['wanted'],
      ran: (step) => !isForced(step) && deciding({ value: proposedValue(step) }),
    },
    sendAccept,
  ],
};

const onFastAccept: Handler<FastPaxos> = { ...onAccept, lines: [voteOnce('accept.voted'), ...onAccept.lines] };

export const fast: Algorithm<FastPaxos> = {
  catalogue,
  fitsClaim: (claim, step) => basic.fitsClaim?.(claim, step) ?? true,
  linesOfClaims: {
    ...basic.linesOfClaims,
    chosen: ['accept.note', 'collision.vote'],
    collision: ['accept.note', 'collision.vote'],
  },
  cardVariables: fastVariables,
  variables: (state, setup) => ({
    ...basic.variables(state, setup),
    ...(state.places.acceptor && { any: state.context.open || none }),
  }),
  handlers: [
    onTimeout,
    { ...beginBallot, when: (step) => did(step, 'prepare') && !did(step, 'noteCollision') },
    onPrepare,
    onPromise,
    onRefused,
    open,
    onWish,
    onValue,
    { ...onDisk(madeSimple('2.5')), group: 'group.fast' },
    onVote,
    offer,
    recover,
    propose,
    onFastAccept,
    answer,
  ],
};
