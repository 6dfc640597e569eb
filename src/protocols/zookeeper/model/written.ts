import type { Writable } from '../../../engine/kernel/code';
import { ask, isWritten } from '../../../engine/kernel/decision';
import type { ProcessId } from '../../../engine/kernel/ids';
import { yesOrNo } from '../../shared/decisions';
import type { Vote } from './messages';
import type { ServerContext, ZooKeeper } from './state';

// The decisions that the user can write. Each function below gets the machine's own answer, and returns it in a run without code.

export const voteBeats = yesOrNo('voteBeats', {
  theirs: { epoch: 2, zxid: 2 ** 33 + 2, id: 2 },
  mine: { epoch: 1, zxid: 2 ** 32 + 1, id: 1 },
});
export const commitsProposal = yesOrNo('commitsProposal', { acks: [1, 2], leader: 1, voters: 3 });

export const writable: Writable<ZooKeeper> = {
  rules: [voteBeats.name, commitsProposal.name],
  leavesOut: ({ config }) => ({
    observers: config.observers.length > 0,
    groups: config.groups !== null,
    weights: Object.keys(config.weights).length > 0,
    'variant: paper': config.variant === 'paper',
  }),
};

const plain = ({ peerEpoch, zxid, leader }: Vote) => ({ epoch: peerEpoch, zxid, id: leader });

export const preference = (shipped: boolean, theirs: Vote, mine: Vote): boolean =>
  isWritten(voteBeats) ? ask(voteBeats, { theirs: plain(theirs), mine: plain(mine) }, shipped) : shipped;

export function quorum(shipped: boolean, { self, config }: ServerContext, acks: readonly ProcessId[]): boolean {
  if (!isWritten(commitsProposal)) return shipped;
  const input = { acks: acks.toSorted((a, b) => a - b), leader: self, voters: config.voters.length };
  return ask(commitsProposal, input, shipped);
}
