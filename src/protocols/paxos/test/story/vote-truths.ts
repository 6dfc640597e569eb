import { last, toArray } from '../../../../engine/kernel/vector';
import { isQuorum, quorumsIn } from '../../model/quorums';
import type { Paxos } from '../../model/state';
import { idOf, isOutOfReach, knownBy, processNamed, reached, type Value } from './evidence';
import type { Told, Truth } from './problems';

type Past = Parameters<Truth<Paxos>>[0];

const reports = (past: Past, name: Value) =>
  knownBy(past, name)?.proposer.promises.flatMap(({ accepted }) => accepted ?? []) ?? [];
const hasBallot: Truth<Paxos> = (past, { name, ballot }) => knownBy(past, name)?.proposer.ballot === ballot;
const proposes: Truth<Paxos> = (past, { name, value }) => reached(past, 'proposed', name).at(-1)?.facts.value === value;

/** Whether a quorum has accepted a value in one ballot, before the run or in it. */
function isChosen(past: Past, value: Value): boolean {
  const { quorums, acceptors } = past.setup.config;
  const votes = [
    ...past.setup.processes.map(({ id, stable }) => ({ process: id, facts: { ...stable.accepted } })),
    ...reached(past, 'accepted'),
  ].filter(({ facts }) => facts.value === value);
  const votersIn = (ballot: Value) => [
    ...new Set(votes.flatMap(({ process, facts }) => (facts.ballot === ballot ? process : []))),
  ];
  return votes.some(({ facts }) =>
    isQuorum(quorumsIn(quorums, facts.ballot), acceptors, 'accept', votersIn(facts.ballot)),
  );
}

function lastResult({ head }: Past) {
  const outcome = last(head.world.requests)?.outcome;
  return outcome?.type === 'answered' ? outcome.result : null;
}

const acceptsBelowPromise =
  (rule: string): Truth<Paxos> =>
  (past, { name, ballot, promised }) =>
    past.setup.rulesOff.includes(rule) &&
    Number(ballot) < Number(promised) &&
    reached(past, 'accepted', name).some(({ facts }) => facts.ballot === ballot);

const losesClients: Truth<Paxos> = (past, { name, count }) =>
  toArray(past.head.world.requests).filter(
    ({ target, outcome }) => target === idOf(past, name) && outcome?.type === 'lost',
  ).length >= Number(count);

/** What several variants can say. */
export const sharedTruths: Told<Paxos>['lasting'] = {
  'story.restored': ({ head: { world } }) =>
    world.processes.every(({ status }) => status === 'up') && world.links.flat().every(({ cut }) => !cut),
  'story.resent': ({ interventions, steps }, { what }) => {
    const dropped = toArray(interventions).find(({ act }) => act.type === 'drop')?.step ?? steps.length;
    return toArray(steps)
      .slice(dropped)
      .some(({ effects }) => effects.some((each) => each.type === 'send' && each.message.type === what));
  },
  'story.copy': ({ interventions }) => toArray(interventions).some(({ act }) => act.type === 'duplicate'),
  'because.lostClient': losesClients,
  'because.nothingChosen': (past, values) =>
    losesClients(past, values) &&
    !reached(past, 'accepted').some(({ facts }) => isChosen(past, facts.value)) &&
    (values.other === 'none' || (knownBy(past, values.other) !== null && !isOutOfReach(past, { name: values.other }))),
  'because.keepsFirst': (past, { name, wanted }) => knownBy(past, name)?.proposer.wanted === wanted,
  'claim.inVain': isOutOfReach,
  'claim.breaksPromise': acceptsBelowPromise('keeps-promise'),
  'claim.forgotPromise': acceptsBelowPromise('promise-on-disk'),
  'claim.promisesOlder': (past, { name, ballot, promised }) =>
    ballot < promised && reached(past, 'promised', name).at(-1)?.facts.ballot === ballot,
  'claim.reportsNothing': (past, { name, ballot }) =>
    reached(past, 'accepted', name).length > 0 && reached(past, 'promised', name).at(-1)?.facts.ballot === ballot,
  'claim.reusesBallot': (past, { name, ballot }) =>
    reached(past, 'prepared', name).filter(({ facts }) => facts.ballot === ballot).length > 1,
  'claim.goesBack': (past, { name, newer, older }) => {
    const ballots = reached(past, 'accepted', name).map(({ facts }) => `${facts.ballot}: ${facts.value}`);
    return (
      ballots.includes(String(newer)) &&
      ballots.includes(String(older)) &&
      Number.parseInt(String(newer), 10) > Number.parseInt(String(older), 10)
    );
  },
  'claim.knowsNothing': (past) => lastResult(past)?.value === null,
  'claim.cannotTake': (past, { error }) => lastResult(past)?.error === error,
};

/** Basic Paxos. */
export const lastingTruths: Told<Paxos>['lasting'] = {
  'claim.opening': ({ setup }, { count }) => setup.config.acceptors.length === count,
  'claim.duel': (past, { name, rival }) => [name, rival].every((each) => processNamed(past, each)?.status === 'up'),
  'claim.duelEnds': (past, { name, kind }) =>
    processNamed(past, name)?.status === kind && (kind !== 'up' || isOutOfReach(past, { name: name ?? null })),
  'claim.waits': (past, { name }) => processNamed(past, name)?.status === 'paused',
  'claim.backsOff': (past, { name, rival }) =>
    [name, rival].every((each) => reached(past, 'prepared', each).length > 0),
  'claim.prepares': hasBallot,
  'claim.triesAgain': (past, values) => hasBallot(past, values) && reached(past, 'prepared', values.name).length > 1,
  'claim.counts': hasBallot,
  'claim.refuses': (past, { name, ballot, promised }) => {
    const own = knownBy(past, name)?.stable ?? processNamed(past, name)?.disk.stable;
    // A crash can take back a promise that was not on disk yet.
    const hasCrashed = toArray(past.interventions).some(({ act }) => act.type === 'crash' || act.type === 'die');
    return Number(promised) >= Number(ballot) && (hasCrashed || Number(own?.promised) >= Number(promised));
  },
  'claim.proposes': proposes,
  'claim.mustKeep': proposes,
  'claim.mustPropose': proposes,
  'claim.chosen': (past, { value }) => isChosen(past, value),
  'claim.learned': (past, { name, value }) => knownBy(past, name)?.learned === value && isChosen(past, value),
  'claim.answers': (past, { learned }) => isChosen(past, learned),
  'claim.tooLate': (past, { learned, value }) => isChosen(past, learned) && learned !== value,
  'claim.asksMain': ({ setup, head }, { main, value }) =>
    setup.processes.some(({ id, name }) => id === setup.config.main && name === main) &&
    toArray(head.world.requests).some(({ request }) => request.type === 'propose' && request.value === value),
  'because.opening': ({ setup }) => setup.rulesOff.length === 0,
};

export const firstTruths: Told<Paxos>['first'] = {
  'because.proposes': (past, { name }) => reports(past, name).length === 0,
  'because.mustPropose': (past, { name, value }) => reports(past, name).some((each) => each.value === value),
  'because.highestBallot': (past, { name, value }) => {
    const [highest, ...lower] = reports(past, name).toSorted((a, b) => b.ballot - a.ballot);
    return highest.value === value && lower.some((each) => each.value !== value);
  },
  'claim.chosen': (past) => reached(past, 'learned').length === 0,
  'claim.counts': (past, { name, have }) => knownBy(past, name)?.proposer.promises.length === have,
};
