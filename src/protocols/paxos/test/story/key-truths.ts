import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { toArray } from '../../../../engine/kernel/vector';
import { falseKeySentences, hiddenSurprises } from '../../../shared/test/key-sentences';
import type { Play } from '../../../shared/test/play';
import { idOf, isOutOfReach, knownBy, processNamed, reached } from './evidence';
import { multiTruths } from './multi-truths';
import { prefix } from './problems';
import { lastingTruths } from './vote-truths';

const own = (id: string): string => (id.startsWith('story.') ? id : prefix + id);

/** What playing tells falsely, or hides, in any variant. */
export const keyProblems = (play: Play<ProtocolTypes>): readonly string[] => [
  ...falseKeySentences(play, Object.fromEntries(Object.entries(truths).map(([id, truth]) => [own(id), truth]))),
  ...play.keys.flatMap((key) =>
    hiddenSurprises({ ...play, keys: [key] }, [...routine, ...(toldBy[key.claim.kind] ?? [])].map(own)),
  ),
];

const claims = (ids: string): readonly string[] => ids.split(' ').map((id) => `claim.${id}`);
const reasons = (ids: string): readonly string[] => ids.split(' ').map((id) => `because.${id}`);

const routine = [
  ...claims('counts learned slotKnown saidYes fixed.commit commits undoes abortsUnasked'),
  ...reasons('cut heal opening asksMain isReady prepares counts proposes chosen learned delays backsOff'),
  ...reasons('opened noDetour firstWins collision'),
  ...reasons('multi wantsToLead preparesFor leadsOnce leadsAll slotChosen slotKnown catchesUp givesUp'),
  ...reasons('waitFor transfer requested saidYes saidNo enoughLeft asksToFinish takesOver proposesNo keepsNo keepsYes'),
  ...reasons('fixed.commit decided.commit decided.abort hears commits undoes abortsUnasked all.commit all.abort'),
];
const waits = [
  'story.waits',
  'story.waits.because',
  'story.waits.reason',
  'story.minority',
  'story.minority.because',
  'story.leaderless',
  'story.leaderless.because',
  'story.leaderless.reason',
];
const abort = ['claim.fixed.abort', 'because.fixed.abort'];

/** The surprises that the key sentence of a kind tells in its own words. */
const toldBy = {
  inVain: ['claim.inVain', 'because.inVain', ...waits],
  waiting: [...waits, 'story.replaced.because'],
  leadsAll: ['story.replaced', 'story.replaced.because'],
  triesAgain: ['because.triesAgain'],
  refuses: ['because.refuses'],
  mustPropose: ['because.mustPropose', 'because.highestBallot'],
  saidNo: abort,
  proposesNo: abort,
  keepsNo: abort,
};

const diskOf = (past, name) => processNamed(past, name).disk.stable;
const proposesNo = (past, { name }) => reached(past, 'proposed', name).at(-1).facts.votes.includes('aborted');
const knows = (past, name, decision) =>
  [...reached(past, 'decided', name), ...reached(past, 'finished', name)].some(
    ({ facts }) => facts.decision === decision,
  );

const truths = {
  'claim.prepares': lastingTruths['claim.prepares'],
  'claim.learned': lastingTruths['claim.learned'],
  'claim.inVain': isOutOfReach,
  'key.chosen': lastingTruths['claim.chosen'],
  'key.mustPropose': (past, { name, value, wanted }, { step }) =>
    reached(past, 'accepted').some((each) => each.step < step && each.facts.value === value) &&
    reached(past, 'proposed', name).some(
      (each) => each.step === step && each.facts.value === value && each.facts.wanted === wanted,
    ),
  'key.refuses': lastingTruths['claim.refuses'],
  'key.triesAgain': (past, { name, ballot }) => reached(past, 'prepared', name).at(-1).facts.ballot === ballot,

  'key.slotChosen': multiTruths.lasting['claim.slotKnown'],
  'key.stepsDown': multiTruths.lasting['claim.stepsDown'],
  'story.replaced': (past, { leader, old }) => knownBy(past, leader).lead?.ballot > knownBy(past, old).lead?.ballot,

  'key.waitFor': ({ setup }, { count }) =>
    setup.processes.filter(({ kind }) => kind === 'participant').length === count,
  'key.transfer': (past, { name }) =>
    toArray(past.head.world.requests).some(
      ({ target, request }) => target === idOf(past, name) && request.type === 'transfer',
    ),
  'key.requested': (past, { name }) => reached(past, 'requested', name).length > 0,
  'key.saidYes': (past, { name }) => diskOf(past, name).vote === 'prepared',
  'claim.saidNo': (past, { name }) => knownBy(past, name).stable.vote === 'aborted',
  'claim.proposesNo': proposesNo,
  'claim.keepsNo': proposesNo,
  'claim.keepsYes': (past, values) => !proposesNo(past, values),
  'key.decided.commit': (past, { name }) =>
    knows(past, name, 'commit') &&
    past.head.world.processes.every(({ kind, disk }) => kind !== 'participant' || disk.stable.vote === 'prepared'),
  'claim.decided.abort': (past, { name }) => knows(past, name, 'abort'),
  'claim.commits': (past, { name }) => diskOf(past, name).outcome === 'commit',
  'claim.undoes': (past, { name }) => diskOf(past, name).outcome === 'abort',
  'claim.abortsUnasked': (past, { name }) => diskOf(past, name).outcome === 'abort',
};
