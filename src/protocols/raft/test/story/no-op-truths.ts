import { lastIndex, lastPosition } from '../../model/log';
import { contextOf } from './observed';
import { milestones, type Truth } from './truths';

const hasNoOp: Truth = ({ past }) => past.setup.config.noOp !== false;

function lacksOwn({ past }, name) {
  const context = contextOf(past.head.world, name);
  return context?.role.type === 'leader' && lastPosition(context.stable.log).term < context.stable.term;
}

const lastOf = ({ past }, name) => lastIndex(contextOf(past.head.world, name).stable.log);

/** What must be true when the page begins to speak of the empty entry, or of its absence. */
export const noOpTruths: Readonly<Record<string, Truth>> = {
  'raft.story.claim.firstEntry': hasNoOp,
  'raft.story.because.ownCommit': hasNoOp,
  'raft.story.because.noOp.entry': (moment, { name }) =>
    lacksOwn(moment, name) && milestones(moment, 'committed').every(({ facts }) => facts.index < lastOf(moment, name)),
  'raft.story.because.noOp.unknown': (moment, { name }) =>
    lacksOwn(moment, name) && contextOf(moment.past.head.world, name).commitIndex < lastOf(moment, name),
  'raft.story.because.noOp.open': (moment, { name, term }) =>
    lacksOwn(moment, name) && term >= lastPosition(contextOf(moment.past.head.world, name).stable.log).term,
  'raft.story.because.noOp.oldEntry': (moment, { now }) =>
    moment.past.setup.processes.some(
      ({ name }) => lacksOwn(moment, name) && contextOf(moment.past.head.world, name).stable.term === now,
    ),
  'raft.story.because.noOp.read': (moment, { leader }) => lacksOwn(moment, leader),
  'raft.story.because.noOp.change': (moment, { name }) => lacksOwn(moment, name),
};
