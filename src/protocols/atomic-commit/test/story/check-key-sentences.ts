import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import { at, toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn } from '../../../../engine/kernel/world';
import { falseKeySentences, hiddenSurprises } from '../../../shared/test/key-sentences';
import { type PlayChecker, pastAt } from '../../../shared/test/play';
import { contextOf, stableOf } from '../../model/processes';
import type { AtomicCommit } from '../../model/state';
import { transaction } from './evidence';

/** These checks hold with any fault but an erased disk. */
export const checkKeySentences: PlayChecker<AtomicCommit> = (play) => [
  ...falseKeySentences(play, truths),
  ...hiddenSurprises(play, routineIds),
];

/** The world is the present one. The messages are those that had arrived when the sentence appeared. */
function factsOf(past, values, { step }) {
  const { processes, requests } = past.head.world;
  const [coordinator, ...participants] = processes;
  const then = pastAt(past, step);
  const tx = transaction(then);
  const find = (name) => processes.find(({ id }) => nameIn(past, id) === name);
  const named = find(values.name);
  const inbox = toArray(then.steps)
    .flatMap((each) => (actorOf(each) === named?.id && each.verdict !== 'ignored' ? (arrivalIn(each) ?? []) : []))
    .filter(({ message }) => message.tx === tx);
  return {
    ...values,
    ...past.setup.config,
    coordinator,
    participants,
    requests,
    tx,
    named,
    who: (values.absent ?? values.who)?.map(find),
    has: (process, type) => stableOf(process).log.some((record) => record.tx === tx && record.type === type),
    got: (what, sender) =>
      inbox.some(
        ({ from, message: { type, vote, state } }) =>
          (vote ?? state ?? type) === what && (!sender || from === sender.id),
      ),
  };
}

const allSent = ({ participants, got }, what) => participants.every((each) => got(what, each));
const isSilent = ({ who, got }, what) => who.length > 0 && who.every((each) => !got(what, each));
const saidNo = ({ who, got }) => who.length > 0 && who.every((each) => got('NO', each));
const commits = ({ has, named }) => has(named, 'commit');
const aborts = ({ has, named, variant }) =>
  variant === 'presumed-abort' ? !has(named, 'commit') : has(named, 'abort');
const knows = ({ has, named, decision }) => isRunning(named) && has(named, decision);
const isBackAndAborts = (f) => isRunning(f.named) && f.named.incarnation > 1 && aborts(f);
const foundPreCommit = ({ got }) => got('PreCommit') || got('precommitted');

const checks = {
  'claim.transfer': ({ requests, tx, amount }) => at(requests, tx - 1).request.amount === amount,
  'claim.queued': ({ coordinator }) => coordinator.status === 'paused' || contextOf(coordinator).queue.length > 0,
  'claim.yes.book': ({ named, tx }) => contextOf(named).lock !== tx,
  'claim.found': knows,
  'claim.learnt': knows,
  'claim.foundNothing': isBackAndAborts,
  'key.idle': ({ participants, count }) => participants.length === count,
  'key.yes': ({ has, named }) => has(named, 'prepared'),
  'key.no.funds': (f) => aborts(f) && stableOf(f.named).balance + contextOf(f.named).change < 0,
  'key.no.unable': (f) => aborts(f) && toArray(f.requests).some(({ target }) => target === f.named.id),
  'key.precommits': (f) => allSent(f, 'YES'),
  'key.commit': (f) => commits(f) && allSent(f, 'YES') && f.variant.startsWith('presumed'),
  'key.commit.presumed': (f) => commits(f) && allSent(f, 'YES') && f.variant === 'presumed-commit',
  'key.commit.book': (f) => commits(f) && allSent(f, 'ACK') && f.participants.every((each) => f.has(each, 'redo')),
  'key.commit.skeen': (f) => commits(f) && allSent(f, 'ACK'),
  'key.withoutSome': (f) => commits(f) && isSilent(f, 'ACK'),
  'key.abort.no': (f) => aborts(f) && saidNo(f),
  'key.abort.late': (f) => aborts(f) && saidNo(f) && allSent(f, 'YES'),
  'key.abort.silent': (f) => aborts(f) && isSilent(f, 'YES') && isSilent(f, 'NO'),
  'key.abort.unconfirmed': (f) => aborts(f) && allSent(f, 'YES') && isSilent(f, 'ACK'),
  'key.foundNothing.unsafe': (f) => isBackAndAborts(f) && f.variant === 'book',
  'key.forgets': ({ variant, decision }) => variant === `presumed-${decision}`,
  'key.answered.presumption': (f) => knows(f) && (!f.has(f.coordinator, f.decision) || f.has(f.coordinator, 'end')),
  'key.timer.commit': (f) => commits(f) && f.got('PreCommit'),
  'key.timer.abort': (f) => aborts(f) && !f.got('PreCommit'),
  'key.takesOver': ({ got, coordinator }) => !got('doCommit', coordinator) && !got('Abort', coordinator),
  'key.leads.commit': (f) => commits(f) && foundPreCommit(f),
  'key.leads.abort': (f) => aborts(f) && !foundPreCommit(f),
  'key.all.abort.unasked': ({ participants, who, has }) =>
    participants.every((each) => (who.includes(each) ? !has(each, 'redo') : has(each, 'abort'))),
  'key.dies.undecided': ({ has, named, requests, tx }) =>
    !has(named, 'commit') && !has(named, 'abort') && at(requests, tx - 1).outcome.type === 'lost',
};

const truths = Object.fromEntries(
  Object.entries(checks).map(([id, check]) => [`atomic-commit.story.${id}`, (...args) => check(factsOf(...args))]),
);

const listOf = (text) => text.trim().split(/\s+/);
const coveredKinds = listOf(`
  yes yes.book allYes precommitted.book precommitted.skeen told.commit told.abort untouched answered forgets`);
const shortenedKinds = listOf(`
  idle transfer queued refuse commit withoutSome found foundNothing learnt asks peer takesOver leads.commit leads.abort
  timer.commit timer.abort all.commit all.abort dies.undecided returns.inDoubt returns.known returns.free cut heal`);
const otherReasons = listOf(`
  allYes.book precommits.book precommits.skeen precommitted.asks foundNothing.skeen dies.knew dies.undecided.early
  dies.undecided.unsent`);
const routineIds = [
  ...coveredKinds,
  ...[...coveredKinds, ...shortenedKinds].map((kind) => `${kind}.because`),
  ...otherReasons,
].map((id) => `atomic-commit.story.claim.${id}`);
