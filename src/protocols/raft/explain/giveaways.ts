import type { Giveaways } from '../../../engine/contract/annotator';
import { arrivalIn } from '../../../engine/kernel/run';
import type { Raft } from '../model/state';

export const giveaways: Giveaways<Raft> = {
  ofMessage(message, { from, to }) {
    switch (message.type) {
      case 'Vote':
      case 'PreVoteReply':
        return message.granted
          ? null
          : { states: `refusal ${from} ${to} ${message.type === 'Vote' ? message.term : 'pre-vote'}` };
      case 'AppendEntries': {
        const { term, previous, entries, commitIndex } = message;
        return {
          states: entries.length > 0 ? `append ${term} ${previous.index + entries.length}` : `commit ${commitIndex}`,
        };
      }
      case 'Appended':
        return { reveals: [`append ${message.term} ${message.match}`] };
      case 'InstallSnapshot':
        return { states: `snapshot ${to}` };
      default:
        return null;
    }
  },
  ofMark(name, values, { step, process }) {
    switch (name) {
      // Only a refusal has its reason on the lane.
      case 'vote-given':
      case 'vote-refused': {
        const { from, message } = arrivalIn(step) ?? {};
        return {
          reveals: [`refusal ${process} ${from} ${message?.type === 'RequestVote' ? message.term : 'pre-vote'}`],
        };
      }
      case 'committed':
        return { states: `commit ${values.index}` };
      case 'snapshotInstalled':
        return { states: `snapshot ${process}` };
      default:
        return null;
    }
  },
};
