import { createTranslator } from '../../../engine/i18n/translator';
import { actorOf, arrivalIn, rewind, worldAt } from '../../../engine/kernel/run';
import { at, last, toArray } from '../../../engine/kernel/vector';
import { isRunning, nameIn } from '../../../engine/kernel/world';
import { restingScene } from '../../../engine/narration/key-scenes';
import type { PlayChecker } from '../../shared/test/play';
import { contextOf, isInDoubt, stableOf } from '../model/processes';
import type { AtomicCommit } from '../model/state';
import { checkCauses } from './check-causes';
import { checkKeySentences } from './story/check-key-sentences';
import { evidence, isTrue, transaction } from './story/evidence';
import { isReasonTrue } from './story/reasons';

const t = createTranslator('en');

/** Each sentence must be true in its step, and the last one at the end too. No transfer may vanish untold. */
export const checkPlay: PlayChecker<AtomicCommit> = ({ trace, scenes, keys }) => [
  ...scenes.flatMap(({ step, claim }) => falseIn(rewind(trace, step), claim, `step ${step + 1}`)),
  ...falseIn(trace, scenes.at(-1).claim, 'at rest'),
  ...falseIn(trace, restingScene(keys.at(-1)).claim, 'after playing'),
  ...checkKeySentences({ trace, scenes, keys }),
  ...checkCauses({ trace, scenes }),
  ...untoldTransfers(trace, scenes),
  ...untoldRelease(trace, scenes.at(-1)),
  ...untoldDoubt(trace, scenes.at(-1).claim),
];

function falseIn(past, claim, where) {
  const processes = past.head.world.processes;
  const holds = (sentence) => {
    const id = sentence.id.replace('atomic-commit.story.claim.', '');
    const { values } = sentence;
    const named = processes.find((each) =>
      values.name ? nameIn(past, each.id) === values.name : each.id === claim.actor,
    );
    const facts = {
      past,
      values,
      named,
      tx: transaction(past),
      participants: processes.slice(1),
      coordinator: processes[0],
    };
    // Restore all, and the last to decide, give a claim as their reason.
    const isClaim = id in evidence || (sentence === claim.says && claim.kind.startsWith('act.'));
    return (!isClaim || isTrue(past, { ...claim, says: sentence })) && (checks[id]?.(facts) ?? true);
  };
  const sentences = [claim.says, claim.because ?? []].flat();
  return sentences.every(holds) && isReasonTrue(past, claim)
    ? []
    : [`${where}: ${sentences.map((each) => t(each)).join(' ')}`];
}

/** A transfer that has begun is told by the death of its coordinator. One that has not must be called lost. */
function untoldTransfers(trace, scenes) {
  return toArray(trace.head.world.requests).flatMap(({ id, outcome }) => {
    if (outcome?.type !== 'lost') return [];
    const isQueued = id + 1 > transaction(rewind(trace, outcome.step));
    const kinds = isQueued ? ['dies.queued'] : ['dies.queued', 'dies.undecided', 'dies.telling'];
    const isTold = scenes.some(({ step, claim }) => step === outcome.step && kinds.includes(claim.kind));
    return isTold ? [] : `the loss of request ${id + 1} is not told`;
  });
}

function untoldDoubt({ head }, { kind, tone, because }) {
  const isTold =
    ['blocked', 'blocked.vain', 'awaitsLast', 'waiting'].includes(kind) || because?.id === 'story.waits.reason';
  const isStuck = head.world.processes.some((each) => isRunning(each) && isInDoubt(each));
  return isStuck && !isTold && tone !== 'broken' ? [`the story rests on ${kind}, while a process is in doubt`] : [];
}

/** The story must not rest on a repair, if a participant has unlocked its row since. */
function untoldRelease(trace, { step, claim }) {
  if (!['act.heal', 'act.start', 'restored'].includes(claim.kind)) return [];
  const { processes } = trace.head.world;
  const isReleased = worldAt(trace, step).processes.some(
    (each, i) => lockOf(each) !== null && lockOf(processes[i]) === null,
  );
  return isReleased ? [`the story rests on ${claim.kind}, although a row was unlocked since`] : [];
}

const has = ({ log }, tx, ...types) => log.some((record) => record.tx === tx && types.includes(record.type));
const lockOf = (process) => contextOf(process)?.lock ?? null;
const sentTo = ({ past, tx, named }, ...types) =>
  new Set(
    toArray(past.steps)
      .flatMap((step) => (actorOf(step) === named.id ? step.effects : []))
      .filter(({ type, message }) => type === 'send' && message.tx === tx && types.includes(message.type))
      .map(({ to }) => to),
  );
const sendersOf = ({ past, tx, named }, type) =>
  toArray(past.steps)
    .flatMap((step) => (actorOf(step) === named.id && step.verdict !== 'ignored' ? (arrivalIn(step) ?? []) : []))
    .filter(({ message }) => message.tx === tx && message.type === type)
    .map(({ from }) => nameIn(past, from));
const decisions = ['COMMIT', 'doCommit', 'ROLLBACK', 'Abort'];

const isSilent = (type) => (facts) => facts.values.who.every((name) => !sendersOf(facts, type).includes(name));
const isVariant =
  (variant) =>
  ({ past }) =>
    past.setup.config.variant === variant;
const hasBalance = ({ named, values }) => stableOf(named).balance === values.balance;
const hasNoPreCommit = (facts) => sendersOf(facts, 'PreCommit').length === 0;
const isFree = ({ participants }) => participants.every((each) => lockOf(each) === null);
const hasNoDecision = ({ coordinator, tx }) => !has(coordinator.disk.stable, tx, 'commit', 'abort');
const anotherHas =
  (type) =>
  ({ past, named, tx }) =>
    past.head.world.processes.some((each) => each !== named && has(stableOf(each), tx, type));
const hasLeftNothing = ({ participants, tx }) =>
  participants.every((each) => lockOf(each) !== tx && !has(stableOf(each), tx, 'commit'));

/** These hold if all rules are on and no disk is erased, as with the four buttons. Each is about the newest transaction. */
const checks = {
  'yes.because': ({ named, tx }) => lockOf(named) === tx && has(named.disk.stable, tx, 'redo'),
  'yes.book': ({ named }) => lockOf(named) === null,
  allYes: hasNoDecision,
  'allYes.because': ({ participants, tx }) => participants.every((each) => !isRunning(each) || lockOf(each) === tx),
  'allYes.book': isFree,
  'no.funds': ({ named }) => stableOf(named).balance + contextOf(named).change < 0,
  'no.abortedBefore': ({ named, tx }) => stableOf(named).log.filter((record) => record.tx === tx).length > 1,
  'no.locked': ({ named }) => lockOf(named) !== null,
  'precommits.book': isVariant('book'),
  'precommitted.book': ({ named, tx }) => lockOf(named) === tx,
  'precommitted.book.because': ({ past }) => past.setup.config.recovery === 'timer',
  'precommitted.asks': ({ past }) => past.setup.config.recovery === 'ask',
  'commit.because': ({ named, tx }) => has(named.disk.stable, tx, 'commit'),
  'abort.silent': isSilent('VOTE'),
  'abort.unconfirmed': isSilent('ACK'),
  withoutSome: isSilent('ACK'),
  'withoutSome.because': isVariant('skeen'),
  'takesOver.because': isVariant('skeen'),
  'forgets.because': (facts) => isVariant(`presumed-${facts.values.decision}`)(facts),
  asks: ({ named }) => isInDoubt(named),
  'told.commit.because': hasBalance,
  'late.because': hasBalance,
  'told.abort.because': hasBalance,
  untouched: ({ named, tx }) => !has(stableOf(named), tx, 'redo'),
  'leads.abort.because': hasNoPreCommit,
  'leads.some-aborted': anotherHas('abort'),
  'leads.some-committed': anotherHas('commit'),
  'broken.backup': (facts) => hasNoPreCommit(facts) && sentTo(facts, 'STATE-REQUEST').size > 0,
  'broken.book': isVariant('book'),
  'broken.skeen': isVariant('skeen'),
  'all.commit.because': isFree,
  'all.abort.because': hasLeftNothing,
  'all.unasked': hasLeftNothing,
  blocked: ({ values, coordinator }) => (values.cause === 'down') !== isRunning(coordinator),
  queued: ({ past, tx }) => last(past.head.world.requests).outcome === null && past.head.world.requests.length > tx,
  'dies.knew': ({ named, tx, values }) => has(named.disk.stable, tx, values.decision),
  'dies.undecided': (facts) =>
    hasNoDecision(facts) && at(facts.past.head.world.requests, facts.tx - 1).outcome?.type === 'lost',
  'dies.undecided.unsent': (facts) => sentTo(facts, 'PreCommit').size === 0,
  'dies.undecided.sent': (facts) => sentTo(facts, 'PreCommit').size === facts.participants.length,
  'dies.decided': (facts) => sentTo(facts, ...decisions).size === 0,
  'dies.telling': (facts) =>
    (sentTo(facts, ...decisions).size || sentTo(facts, 'PreCommit').size) === facts.values.toCount,
  'dies.telling.because': ({ past, participants, values, tx }) =>
    participants.every(
      (each) => !values.rest.includes(nameIn(past, each.id)) || !has(stableOf(each), tx, values.decision),
    ),
  'dies.queued': ({ past, values }) =>
    contextOf(worldAt(past, last(past.interventions).step - 1).processes[0]).queue.length === values.count,
  'returns.forgot': ({ named, tx }) => named.disk.stable.log.every((record) => record.tx !== tx),
  'returns.forgot.commit': isVariant('presumed-commit'),
  'returns.inDoubt.because': ({ named }) => isInDoubt(named),
  'returns.known': ({ named, tx }) => has(named.disk.stable, tx, 'commit', 'abort'),
  'returns.free': ({ named }) => lockOf(named) === null,
};
