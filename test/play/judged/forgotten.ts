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

/** The same acts at the same times, but no disk loses anything, or only that of one process does not. */
function twinOf(past, only) {
  const acted = toArray(past.interventions).reduce(
    (trace, { act, at }) => {
      const isSpared = (act.type === 'forget' || act.type === 'wipe') && (only ?? act.process) === act.process;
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

function isToBlame(past, { name, what = 'record' }) {
  if (!lossesIn(past).some((each) => each.process === idOf(past, name) && each.what === what)) return 'it kept that';
  return past.setup.rulesOff.length > 0 || twinOf(past).violations.length === 0 || 'the twin breaks too';
}

const withoutLoss = (past) =>
  (lossesIn(past).length === 0 && !toArray(past.interventions).some(({ act }) => act.voters)) ||
  'a disk has lost something, or has got a forced list';

const raft = (...ids) => ids.map((id) => `raft.story.${id}`);
const paxos = (...ids) => ids.map((id) => `paxos.story.${id}`);
const commit = (...ids) => ids.map((id) => `atomic-commit.story.claim.${id}`);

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
  'paxos.story.because.had.promise': had(({ before }, { promised }) => before.promised === promised),
  'paxos.story.because.had.ballot': had(({ before }, { used }) => before.used === used),
  'paxos.story.because.had.accepted': had(
    ({ before: { accepted } }, { ballot, value }) => accepted.ballot === ballot && accepted.value === value,
  ),
  'atomic-commit.story.claim.had.record': had(({ before, after }, { record }) =>
    before.log.slice(after.log.length).some(({ type }) => type === record),
  ),

  'raft.story.because.blindVote': wentOtherwise('entry'),
  'raft.story.because.shorterLog': had(() => true),
  'paxos.story.because.wouldRefuse': wentOtherwise('promise'),
  'paxos.story.because.reportsNothing': wentOtherwise('accepted'),
  'paxos.story.because.reusesBallot': wentOtherwise('ballot'),
  'atomic-commit.story.claim.wouldNotAbort': wentOtherwise('record'),
  ...judging([...raft('because.forgot'), ...paxos('because.forgot'), ...commit('broken.forgot')], isToBlame),

  // These sentences are older than the act.
  ...judging(
    [
      ...raft('because.broken'),
      ...paxos('because.broken', 'because.learned'),
      ...commit('broken.skeen', 'broken.byHand'),
    ],
    withoutLoss,
  ),
  'raft.story.because.drops': (past) => past.violations.length === 0 || withoutLoss(past),
  'raft.story.because.leads': (past, { isWeak }, { claim }) =>
    isWeak === true ||
    lossesIn(past).every(({ what, before }) => what !== 'vote' || before.term !== claim.says.values.term) ||
    'a server has forgotten its vote in this term',
  'atomic-commit.story.claim.foundNothing.because': (past) =>
    toArray(past.milestones).findLast(({ milestone }) => milestone === 'decided').facts.tx !==
      toArray(past.milestones).findLast(({ milestone }) => milestone === 'committed')?.facts.tx ||
    'a participant has committed',
};
