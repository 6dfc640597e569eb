// Tests what the story says after `forget`, against the disks and against the same run with plain crashes.
import { advanceTo, begin, intervene, worldAt } from '../../../src/engine/kernel/run';
import { last, toArray } from '../../../src/engine/kernel/vector';
import { processOf } from '../../../src/engine/kernel/world';
import { idOf, judging } from './told-sentences';

const diskAt = (past, step, id) => processOf(worldAt(past, step), id).disk.stable;
const lengthOf = ({ log }) => log.base.index + log.entries.length;

/** The acts `forget` that have changed a disk. */
const lossesIn = (past) =>
  toArray(past.interventions)
    .filter(({ act }) => act.type === 'forget')
    .map(({ act, step }) => ({
      ...act,
      step,
      before: diskAt(past, step - 1, act.process),
      after: diskAt(past, step, act.process),
    }))
    .filter(({ before, after }) => JSON.stringify(before) !== JSON.stringify(after));

/** The same acts at the same times, but the disk of one process loses nothing. */
function twinOf(past, only) {
  const acted = toArray(past.interventions).reduce(
    (trace, { act, at }) => {
      const isSpared = (act.type === 'forget' || act.type === 'wipe') && act.process === only;
      const kept = isSpared ? { type: 'crash', process: act.process } : act;
      return intervene(trace, kept, at).trace ?? trace;
    },
    begin(past.protocol, past.setup),
  );
  return advanceTo(acted, past.head.world.now);
}

const doneIn = ({ at, effects }) => JSON.stringify([at, effects]);

/** The actor has lost this, and the twin has no such step. */
const wentOtherwise =
  (what) =>
  (past, _, { claim }) => {
    if (!lossesIn(past).some((each) => each.process === claim.actor && each.what === what)) return 'nothing was lost';
    const own = doneIn(last(past.steps));
    const twin = twinOf(past, claim.actor);
    // What a promise reports shows only on the disk.
    const isSame = what !== 'accepted' || processOf(twin.head.world, claim.actor).disk.stable.accepted === null;
    return !isSame || !toArray(twin.steps).some((step) => doneIn(step) === own) || 'the twin does the same';
  };

const had =
  (fits) =>
  (past, values, { claim }) => {
    const lost = lossesIn(past).findLast(({ process }) => process === claim.actor);
    return (lost !== undefined && fits(lost, values, past)) || 'the disk had something else';
  };

export const forgotten = {
  'story.inVain.act.forget': (past) =>
    lossesIn(past).every(({ step }) => step !== last(past.interventions).step) || 'it has lost something',
  ...judging(
    ['story.act.forget', 'story.afterLoss.act.start'],
    had(({ what }, values) => what === values.what),
  ),
  'raft.story.because.had.vote': had(
    ({ before, process }, { term, first }, past) =>
      before.term === term && before.votedFor === (first === 'self' ? process : idOf(past, first)),
  ),
  'raft.story.because.had.entry': had(
    ({ before, after }, { first, index }) => lengthOf(before) === index && lengthOf(after) === first - 1,
  ),
  'paxos.story.because.had.promise': (past, { promised }, { claim }) =>
    lossesIn(past).some(({ process, before }) => process === claim.actor && before.promised === promised) ||
    'it had not',
  'paxos.story.because.had.ballot': had(({ before }, { used }) => before.used === used),
  'paxos.story.because.had.accepted': had(
    ({ before: { accepted } }, { ballot, value }) => accepted.ballot === ballot && accepted.value === value,
  ),
  'atomic-commit.story.claim.had.record': had(({ before, after }, { record }) =>
    before.log.slice(after.log.length).some(({ type }) => type === record),
  ),

  'paxos.story.because.reportsNothing': wentOtherwise('accepted'),
  'paxos.story.because.reusesBallot': wentOtherwise('ballot'),
};
