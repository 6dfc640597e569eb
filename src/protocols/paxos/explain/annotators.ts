import type { Annotator, LaneMark, StepContext } from '../../../engine/contract/annotator';
import type { Facts, ProtocolTypes } from '../../../engine/kernel/protocol';
import { messageOf, timerOf } from '../../../engine/kernel/step-event';
import { isRunning, processOf } from '../../../engine/kernel/world';
import { type Annotations, annotatorOf, causeOf, hasDeed, recentlySent, signBetween } from '../../shared/annotator';
import type { DeedWithFacts } from '../../shared/narration';
import { textOf } from '../model/ballots';
import type { PaxosCommit } from '../model/commit/state';
import type { FastPaxos } from '../model/fast/state';
import type { MultiPaxos } from '../model/multi/state';
import type { Paxos } from '../model/state';
import { portrait as commitPortrait } from './commit/portrait';
import { portrait as fastPortrait } from './fast/portrait';
import { basicGiveaways, commitGiveaways, multiGiveaways } from './giveaways';
import { portrait as multiPortrait } from './multi/portrait';
import { portrait } from './portrait';

/** The variants share their texts. Each uses only some of these rules and milestones. */
const common = {
  marks: {
    learned: 'commit',
    chosen: 'commit',
    finished: 'commit',
    leads: 'role',
    steppedDown: 'role',
    decided: 'decision',
    collided: 'note',
    'takes-newest-value': 'note',
    'takes-possible-value': 'note',
    'free-is-aborted': 'note',
    asked: 'waiting',
  },
  reasons: [
    'promises',
    'accepts',
    'refuses',
    'takes-newest-value',
    'takes-possible-value',
    'value-is-free',
    'quorum-accepted',
    'quorum-promised',
    'finishes-votes',
    'collided',
  ],
  saidBy: {
    promises: ['promised'],
    'takes-newest-value': ['proposed'],
    'takes-possible-value': ['proposed'],
    'value-is-free': ['proposed'],
    'finds-all-votes': ['proposed'],
    'quorum-accepted': ['learned', 'chosen'],
    'quorum-promised': ['leads'],
    'opens-ballot': ['opened'],
    'asks-next-leader': ['asked'],
    'everything-chosen': ['decided'],
  },
  reworded: ['refuses'],
  obvious: ['votes'],
  ignoring: ['one-vote-a-ballot'],
  isTimeout,
  moreFacts: comparedPromise,
} satisfies Annotations<Paxos>;

export const basicAnnotator: Annotator<Paxos> = annotatorOf(portrait, {
  ...common,
  giveaways: basicGiveaways(),
  moreFacts: proposerFacts,
});
export const fastAnnotator: Annotator<FastPaxos> = annotatorOf(fastPortrait, {
  ...common,
  giveaways: basicGiveaways(),
  moreFacts: proposerFacts,
});
export const commitAnnotator: Annotator<PaxosCommit> = annotatorOf(commitPortrait, {
  ...common,
  giveaways: commitGiveaways,
});
export const multiAnnotator: Annotator<MultiPaxos> = {
  ...annotatorOf(multiPortrait, { ...common, giveaways: multiGiveaways, moreMarks: learnedSlots }),
  /** A heartbeat is news if it announces a leader or a chosen slot. */
  isNews(context, message, to) {
    if (message.type !== 'Heartbeat') return false;
    for (const earlier of recentlySent(context, to))
      if (earlier.type === 'Heartbeat' || earlier.type === 'Accept')
        return earlier.ballot !== message.ballot || earlier.open !== message.open;
    return true;
  },
};

/** A follower learns from its leader which slots are chosen, and reaches no milestone. */
function learnedSlots(context: StepContext<MultiPaxos>): readonly LaneMark[] {
  const { step, process } = context;
  const written = step.effects.findLast((effect) => effect.type === 'persist');
  if (written === undefined || messageOf(step) === null || hasDeed(step, ['chosen'])) return [];
  const before = processOf(context.before(), process);
  const { open } = written.stable.slots;
  const hasLearned = isRunning(before) && before.state.context.stable.slots.open < open;
  return hasLearned
    ? [{ kind: 'commit', name: 'chosenUpTo', id: 'paxos.mark.chosenUpTo', values: { slot: open - 1 } }]
    : [];
}

/** The pause before the next ballot uses the same timer as the wait for answers. */
function isTimeout<P extends ProtocolTypes>(context: StepContext<P>): boolean {
  const timer = timerOf(context.step);
  return timer !== null && timer !== 'heartbeat' && !hasDeed(causeOf(context), ['tries-again']);
}

function comparedPromise<P extends Paxos | FastPaxos | MultiPaxos | PaxosCommit>(
  { name, facts }: DeedWithFacts,
  context: StepContext<P>,
): Facts {
  if (!['promises', 'accepts', 'refuses'].includes(name)) return {};
  const acceptor = facts.promised === undefined ? processOf(context.before(), context.process) : undefined;
  const promised = isRunning(acceptor) ? acceptor.state.context.stable.promised : (facts.promised ?? 0);
  return { promised, sign: signBetween(facts.ballot, promised) };
}

/** Who has promised, and what they have reported. */
function proposerFacts<P extends Paxos | FastPaxos>(deed: DeedWithFacts, context: StepContext<P>): Facts {
  if (deed.name !== 'takes-newest-value' && deed.name !== 'value-is-free') return comparedPromise(deed, context);
  const proposer = processOf(context.after(), context.process);
  const promises = isRunning(proposer) ? proposer.state.context.proposer.promises : [];
  const reported = [...new Set(promises.flatMap(({ accepted }) => (accepted === null ? [] : textOf(accepted))))];
  const isBlind = context.trace.setup.rulesOff.includes('takes-newest-value');
  return { from: promises.map(({ from }) => from), reported, count: reported.length, isBlind };
}
