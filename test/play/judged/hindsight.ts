// Tests a prediction: it runs on without further acts, and looks at what happens.
import { actorOf, advanceTo, extend, intervene } from '../../../src/engine/kernel/run';
import { toArray } from '../../../src/engine/kernel/vector';
import { onDisks } from '../../../src/protocols/zookeeper/test/story/truths';
import { idOf, judging } from './told-sentences';

const mostSteps = 300;

/** The steps and milestones that follow. */
function future(past) {
  let trace = past;
  for (let left = mostSteps; left > 0; left--) trace = extend(trace) ?? trace;
  return {
    trace,
    steps: toArray(trace.steps, past.steps.length),
    reached: toArray(trace.milestones, past.milestones.length),
  };
}

/** Passes if no such milestone follows. */
function never(past, isMeant) {
  const found = future(past).reached.find(isMeant);
  return found === undefined || `${found.milestone} at step ${found.step}`;
}

const leads = ({ protocol }) => ({ raft: 'leaderElected', 'multi-paxos': 'leads' })[protocol.id] ?? 'serving';
const processesOf = ({ about }) => about.flatMap(({ type, id }) => (type === 'process' ? id : []));

const noLeader = (past) => never(past, ({ milestone }) => milestone === leads(past));
const neverLeads =
  (key) =>
  (past, values, { claim }) => {
    const id = key === 'actor' ? claim.actor : idOf(past, values[key]);
    return never(past, ({ milestone, process }) => milestone === leads(past) && process === id);
  };

const newestTerm = ({ head }) =>
  Math.max(...head.world.processes.map(({ state, disk }) => (state?.context ?? disk).stable.term));
const nobodyWins = (past, { term = newestTerm(past) }) =>
  never(past, ({ milestone, facts }) => milestone === 'leaderElected' && facts.term === term);

/** A candidate loses this term. It can still win a later one. */
const loses = (past, _, { claim }) => {
  const { term } = toArray(past.milestones).findLast(({ milestone }) => milestone === 'campaigned').facts;
  const id = claim.actor ?? processesOf(claim)[0];
  const isMeant = ({ milestone, process, facts }) =>
    milestone === 'leaderElected' && process === id && facts.term <= term;
  return never(past, isMeant);
};

const isConfirmed = ({ outcome }) => outcome?.type === 'answered' && outcome.result.error === null;

/** The user sends the last write again, to this server. Nothing of it may be confirmed. */
const commitsNothing =
  (key) =>
  (past, values, { entry }) => {
    const write = toArray(past.head.world.requests).findLast(
      (asked) => !entry.story.receipts.truth(past, asked).isRead,
    );
    const ids = key === null ? past.setup.processes.map(({ id }) => id) : [idOf(past, values[key])];
    const servers = past.head.world.processes.filter(({ id, kind }) => ids.includes(id) && kind !== 'client');
    const isDirect = servers.some(
      ({ kind }) => kind === past.head.world.processes.find(({ id }) => id === write?.target)?.kind,
    );
    if (!isDirect) return true;
    const asked = servers.reduce(
      (trace, { id }) => intervene(trace, { type: 'request', process: id, request: write.request }).trace ?? trace,
      advanceTo(past, past.head.world.now),
    );
    return (
      !toArray(future(asked).trace.head.world.requests, past.head.world.requests.length).some(isConfirmed) ||
      'confirmed'
    );
  };

/** The sentence says that a server cannot join the present leader. If that one falls, anybody can win the next election. */
function findNoLeader(past, _, { claim }) {
  const joins = ({ milestone, process }) =>
    ['upToDate', 'serving'].includes(milestone) && processesOf(claim)[0] === process;
  const found = future(past).reached.find((each) => joins(each) || each.milestone === 'quorumLost');
  return found === undefined || !joins(found) || `${found.milestone} at step ${found.step}`;
}

function survives(past, { zxid }) {
  const { trace, reached } = future(past);
  const leader = reached.findLast(({ milestone }) => milestone === 'serving')?.process;
  return leader === undefined || onDisks(trace.head.world, zxid).includes(leader) || 'the next leader lacks it';
}

const outcomes = ['committed', 'aborted', 'finished'];
const stayBlocked = (past, values, { claim }) => {
  const named = [values.who1, values.who2].flatMap((name) => idOf(past, name) ?? []);
  const ids = named.length > 0 ? named : processesOf(claim);
  const isParticipant = (id) => past.head.world.processes.some((each) => each.id === id && each.kind === 'participant');
  return never(
    past,
    ({ milestone, process }) => outcomes.includes(milestone) && ids.includes(process) && isParticipant(process),
  );
};

/** It commits no transaction, except one that the sentence leaves out. */
const takesNoPart = (past, { name, isLate }) =>
  isLate === true ||
  never(
    past,
    ({ milestone, process, facts }) =>
      process === idOf(past, name) &&
      (milestone === 'committed' || (milestone === 'finished' && facts.decision === 'commit')),
  );

/** Its timer decides, unless a message comes first. */
function commitsByTimer(past, _, { claim }) {
  const { steps, reached } = future(past);
  const abort = reached.find(({ milestone, process }) => milestone === 'aborted' && process === claim.actor);
  const step = abort && steps.find(({ index }) => index === abort.step);
  return step?.occurrence.event.kind !== 'timer' || actorOf(step) !== claim.actor || 'its timer aborts';
}

/** The votes can still split only while no candidate has a majority, and they matter only if they can come in time. */
function canSplit({ head: { world }, setup: { config, timing } }, { term }) {
  const votes = world.processes.flatMap(({ disk: { stable } }) =>
    stable.term === term ? (stable.votedFor ?? []) : [],
  );
  if (votes.some((id) => 2 * votes.filter((each) => each === id).length > world.processes.length))
    return 'one has a majority';
  const isUsual =
    world.links.flat().every(({ latency }) => latency === timing.latency) &&
    world.processes.every(({ skew }) => skew === 1);
  return !isUsual || 2 * timing.latency[0] <= 1000 * config.electionTimeout[1] || 'no vote would come in time';
}

const zooKeeper = (...ids) => ids.map((id) => `zookeeper.story.${id}`);
const raft = (...ids) => ids.map((id) => `raft.story.${id}`);
const paxos = (...ids) => ids.map((id) => `paxos.story.${id}`);
const commit = (...ids) => ids.map((id) => `atomic-commit.story.${id}`);

export const foreseen = {
  ...judging([...zooKeeper('claim.tooFew', 'claim.noSide'), ...raft('key.hopeless', 'claim.noSide')], noLeader),
  ...judging(zooKeeper('line.outOfReach', 'because.outOfReach'), neverLeads('name')),
  'zookeeper.story.because.noWeight': neverLeads('loser'),
  ...judging(raft('because.vain', 'because.deaf', 'because.unheard'), loses),
  ...judging(raft('claim.split', 'claim.tooOld'), nobodyWins),
  'raft.story.because.rivals': canSplit,
  ...judging(
    zooKeeper('claim.stranded', 'because.stranded', 'claim.banned', 'claim.join.starts', 'claim.join.cut'),
    findNoLeader,
  ),

  'story.end.noQuorum': commitsNothing(null),
  ...judging(['story.replaced.because', ...raft('because.twoLeaders')], commitsNothing('old')),
  'story.leaderless.because': commitsNothing('outdated'),
  ...judging(
    [
      ...zooKeeper('because.oldLeader', 'claim.cutOff', 'line.stuck', 'line.noMajority', 'line.held'),
      ...raft('claim.cutOff', 'because.noMajority', 'because.misses'),
      ...paxos('because.leadsAlone', 'because.cutOff'),
    ],
    commitsNothing('name'),
  ),
  ...judging(
    zooKeeper('line.willSurvive', 'because.willSurvive', 'because.unknownButSafe', 'claim.committed'),
    survives,
  ),

  ...judging(paxos('claim.inVain', 'because.noLine'), (past, { name }) =>
    never(past, ({ milestone, process }) => milestone === 'proposed' && process === idOf(past, name)),
  ),
  ...judging(
    [
      ...commit('claim.blocked', 'claim.blocked.vain', 'claim.awaitsLast'),
      ...paxos('claim.blocked', 'claim.stillBlocked'),
    ],
    stayBlocked,
  ),
  ...judging([...commit('claim.refuse', 'claim.fail'), ...paxos('claim.willRefuse')], takesNoPart),
  'zookeeper.story.because.forwardsInVain': (past) =>
    !isConfirmed(toArray(future(past).trace.head.world.requests)[past.head.world.requests.length - 1]) || 'confirmed',
  'paxos.story.claim.collision': (past, { ballot }) => {
    const votes = toArray(future(past).trace.milestones).flatMap(({ milestone, facts }) =>
      milestone === 'accepted' && facts.ballot === ballot ? facts.value : [],
    );
    const fastQuorum = Math.ceil(0.75 * past.setup.config.acceptors.length);
    return votes.every((value) => votes.filter((each) => each === value).length < fastQuorum) || 'a value wins';
  },
  'atomic-commit.story.claim.dies.telling.skeen': (past) =>
    future(past).reached.some(({ milestone }) => milestone === 'backupElected') || 'nobody takes over',
  ...judging(commit('claim.returns.timer', 'claim.precommitted.book.because'), commitsByTimer),
};
