import type { Annotator, LaneMark, StepContext } from '../../../engine/contract/annotator';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { Facts } from '../../../engine/kernel/protocol';
import { messageOf, timerOf } from '../../../engine/kernel/step-event';
import { processOf, type World } from '../../../engine/kernel/world';
import { annotatorOf, causeOf, hasDeed, recentlySent, recentSteps, signBetween } from '../../shared/annotator';
import type { DeedWithFacts } from '../../shared/narration';
import type { RaftMessage } from '../model/messages';
import type { Raft, RaftContext } from '../model/state';
import { contextOf } from './cluster';
import { giveaways } from './giveaways';
import { indexRange } from './label';
import { inOrder, portrait } from './portrait';

export const annotator: Annotator<Raft> = {
  ...annotatorOf(portrait, {
    marks: {
      campaigned: 'role',
      leaderElected: 'role',
      steppedDown: 'role',
      committed: 'commit',
      membersChanged: 'commit',
      truncated: 'note',
      snapshotTaken: 'note',
      snapshotInstalled: 'note',
      'vote-given': 'note',
      'vote-refused': 'note',
      'answer-repeated': 'note',
    },
    reasons: [
      'vote-granted',
      'vote-refused',
      'newer-term',
      'older-term',
      'entry-missing',
      'truncated',
      'looks-further-back',
      'majority-has-entry',
      'majority-voted',
    ],
    reworded: ['vote-granted', 'vote-refused'],
    obvious: ['entries-taken'],
    saidBy: {
      'majority-voted': ['leaderElected'],
      'majority-has-entry': ['committed'],
      'leader-silent': ['campaigned'],
    },
    ignoring: ['leader-protected', 'lease-promised'],
    isTimeout: ({ step }) =>
      timerOf(step) !== null &&
      hasDeed(step, ['leader-silent', 'majority-silent', 'transfer-ends', 'newcomers-given-up']),
    inOrder,
    moreFacts,
    moreMarks: endOfCampaign,
  }),
  isNews,
  giveaways,
};

function moreFacts({ name, facts }: DeedWithFacts, { step }: StepContext<Raft>): Facts {
  if (name === 'truncated') return { range: indexRange(Number(facts.first), Number(facts.last)) };
  if (name !== 'vote-granted' && name !== 'vote-refused') return {};
  const isSameTerm = facts.term === facts.ownTerm;
  return {
    isSameTerm,
    isPreVote: messageOf(step)?.type === 'PreVote',
    sign: isSameTerm ? signBetween(facts.index, facts.ownIndex) : signBetween(facts.term, facts.ownTerm),
  };
}

/** A candidate that gives up reaches no milestone. */
function endOfCampaign(context: StepContext<Raft>): readonly LaneMark[] {
  if (messageOf(context.step) === null || !mayBeCandidate(context)) return [];
  const roleIn = (world: World<Raft>): RaftContext['role']['type'] | undefined => {
    const server = processOf(world, context.process);
    return server && contextOf(server)?.role.type;
  };
  const givesUp = roleIn(context.before()) === 'candidate' && roleIn(context.after()) === 'follower';
  return givesUp ? [{ kind: 'role', id: 'raft.mark.steppedDown', values: {} }] : [];
}

/** Only a leader sends entries, and only a follower takes them. That spares heartbeats the replay. */
function mayBeCandidate(context: StepContext<Raft>): boolean {
  for (const step of recentSteps(context)) {
    if (hasDeed(step, ['leader-silent', 'campaigned'])) return true;
    if (messageOf(step)?.type === 'AppendEntries' && !hasDeed(step, ['older-term'])) return false;
    if (step.effects.some((effect) => effect.type === 'send' && effect.message.type === 'AppendEntries')) return false;
  }
  return true;
}

/** A heartbeat is news if it announces a leader or a commit. One that confirms a read is news together with its answers. */
function isNews(context: StepContext<Raft>, message: RaftMessage, to: ProcessId): boolean {
  const sending = message.type === 'AppendEntries' ? context.step : causeOf(context);
  if (sending !== undefined) {
    const trigger = messageOf(sending)?.type;
    if (sending.occurrence.type === 'act' || trigger === 'ReadIndex' || trigger === 'Refused') return true;
  }
  if (message.type !== 'AppendEntries') return false;
  for (const earlier of recentlySent(context, to))
    if (earlier.type === 'AppendEntries')
      return earlier.term !== message.term || earlier.commitIndex !== message.commitIndex;
  return true;
}
