import type { Giveaways, Meaning } from '../../../engine/contract/annotator';
import { messageOf } from '../../../engine/kernel/step-event';
import { textOf } from '../model/ballots';
import type { PaxosCommit } from '../model/commit/state';
import type { FastPaxos } from '../model/fast/state';
import type { MultiPaxos } from '../model/multi/state';
import type { Paxos, PaxosMessage } from '../model/state';

type Proposal = Parameters<typeof textOf>[0];

/** A label with an accepted value tells both messages of phase 2. */
const phase2 = (proposal: Proposal | null): readonly string[] =>
  proposal === null ? [] : [`accept ${textOf(proposal)}`, `accepted ${textOf(proposal)}`];

/** For Basic and Fast Paxos. */
export const basicGiveaways = <P extends Paxos | FastPaxos>(): Giveaways<P> => ({
  ofMessage: basicMeaning,
  ofMark(name, { ballot, value }, { step }) {
    if (name === 'takes-newest-value' || name === 'takes-possible-value') {
      const proposal = { ballot: Number(ballot), value: String(value) };
      return { states: `accept ${textOf(proposal)}`, reveals: [`report ${ballot}`] };
    }
    if (name !== 'learned' && name !== 'answer') return null;
    const message: PaxosMessage | null = messageOf(step);
    return { states: `chosen ${value}`, reveals: message?.type === 'Accepted' ? phase2(message) : [] };
  },
});

function basicMeaning(message: PaxosMessage): Meaning | null {
  switch (message.type) {
    case 'Promise':
      return message.accepted && { states: `report ${message.ballot}`, reveals: phase2(message.accepted) };
    case 'Accept':
      return { states: `accept ${textOf(message)}` };
    case 'Accepted':
      return { states: `accepted ${textOf(message)}`, reveals: phase2(message) };
    case 'Chosen':
      return { states: `chosen ${message.value}` };
    default:
      return null;
  }
}

export const multiGiveaways: Giveaways<MultiPaxos> = {
  ofMessage(message) {
    switch (message.type) {
      case 'Accept':
        return { states: `accept ${message.slot}` };
      case 'Accepted':
        return { reveals: [`accept ${message.slot}`] };
      case 'Chosen':
        return {
          states: `chosen ${message.slot}`,
          reveals: message.commands.flatMap((_, i) => [`accept ${message.slot + i}`, `chosen ${message.slot + i}`]),
        };
      case 'Heartbeat':
      case 'HeartbeatReply':
        return message.open > 1 ? { states: `chosen ${message.open - 1}` } : null;
      default:
        return null;
    }
  },
  ofMark(name, { slot }) {
    if (name === 'chosen') return { states: `chosen ${slot}`, reveals: [`accept ${slot}`] };
    return name === 'chosenUpTo' ? { states: `chosen ${slot}` } : null;
  },
};

export const commitGiveaways: Giveaways<PaxosCommit> = {
  ofMessage(message) {
    switch (message.type) {
      case 'Vote':
        return { states: `vote ${message.value}` };
      case 'Accept':
        return { states: `accept ${message.ballot}`, reveals: message.values.map((value) => `vote ${value}`) };
      case 'Accepted':
      case 'Promise':
        return {
          reveals: message.votes.flatMap((vote) => (vote ? [`vote ${vote.value}`, `accept ${vote.ballot}`] : [])),
        };
      case 'Commit':
        return { states: 'commit' };
      case 'Abort':
        return { states: 'abort' };
      default:
        return null;
    }
  },
  ofMark: (name, { decision, value }) =>
    ['decided', 'finished', 'answer'].includes(name)
      ? { states: value === 'ABORTED' ? 'abort' : String(decision ?? value) }
      : null,
};
