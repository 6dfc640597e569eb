// Compares the last sentence of an election with the votes, timers and messages of its run.
import { actorOf, arrivalIn, worldAt } from '../../../src/engine/kernel/run';
import { slice, toArray } from '../../../src/engine/kernel/vector';
import { idOf } from './told-sentences';

/** The milestones with which servers have begun to lead. In ZooKeeper, every server reaches `leaderElected`. */
export function winsIn({ milestones }) {
  const all = toArray(milestones);
  const name = ['serving', 'leads', 'leaderElected'].find((each) => all.some(({ milestone }) => milestone === each));
  return all.filter(({ milestone }) => milestone === name);
}

/** Gives a judge the newest win, and the steps since the one before it. */
const ofWin =
  (judge) =>
  (past, values, { claim }) => {
    const [win, before] = winsIn(past).reverse();
    // Below the fate of a request, the winner comes first in the line.
    const { name } = (claim.kind === 'fate' ? claim.because.parts.first : claim.says).values;
    if (win.process !== idOf(past, name)) return 'another server has won';
    const steps = [...slice(past.steps, before?.step ?? 0, win.step + 1)];
    return judge({ past, win, steps, rival: idOf(past, values.rival) }, values);
  };

const rankOf = (zxid) => zxid.split('.').reduce((epoch, counter) => epoch * 2 ** 32 + Number(counter));

/** The vote with which each running server began its latest round, and whom it has backed last. */
function firstVotes({ past, win }) {
  const votes = new Map();
  for (const step of slice(past.steps, 0, win.step + 1)) {
    const id = actorOf(step);
    for (const { rule, milestone, facts, message } of step.effects) {
      if (rule === 'round-begins' && facts.ownLeader === id)
        votes.set(id, { id, epoch: facts.ownPeerEpoch, zxid: rankOf(facts.ownZxid), backs: id });
      const backs = milestone === 'leaderElected' ? facts.leader : message?.state === 'LOOKING' && message.leader;
      if (backs && votes.has(id)) votes.get(id).backs = backs;
    }
  }
  const running = worldAt(past, win.step).processes.filter(
    ({ state, kind }) => state !== undefined && kind !== 'client',
  );
  const others = running.flatMap(({ id }) => (id === win.process ? [] : (votes.get(id) ?? [])));
  const voters = others.filter(({ backs, epoch }) => backs === win.process && epoch < win.facts.epoch);
  return { own: votes.get(win.process), voters, votes, running };
}

const ofVotes = (judge) =>
  ofWin((election, values) => {
    const found = firstVotes(election);
    return judge({ ...found, rival: found.votes.get(election.rival) }, values) || JSON.stringify([...found.votes]);
  });
const isEqual = (a, b) => a.epoch === b.epoch && a.zxid === b.zxid;
const beats = (a, b) => (a.epoch - b.epoch || a.zxid - b.zxid || a.id - b.id) > 0;

/** The servers whose timeouts have made them ask for the winning term, in order, up to the last attempt of the winner. */
function timeoutsOf({ past, win, steps }) {
  const ids = steps
    .filter((step) => step.occurrence.event?.timer === 'electionTimeout')
    .filter((step) => {
      const { value, context } = worldAt(past, step.index).processes.find(({ id }) => id === actorOf(step)).state;
      return context.stable.term + { candidate: 0, preCandidate: 1 }[value] === win.facts.term;
    })
    .map(actorOf);
  return ids.slice(0, ids.lastIndexOf(win.process) + 1);
}

function isFirstToTimeOut(election) {
  const ids = timeoutsOf(election);
  return (ids.length > 0 && ids.every((id) => id === election.win.process)) || `these have timed out: ${ids}`;
}

const isFromBefore = ({ setup }, term) => setup.processes.some(({ stable }) => stable.term >= term);
const askedForOldTerm = ({ past, steps, rival }) =>
  steps.some(
    (step) =>
      actorOf(step) === rival &&
      step.effects.some(({ milestone, facts }) => milestone === 'campaigned' && isFromBefore(past, facts.term)),
  );
const mayHaveLeader = (past, term) => isFromBefore(past, term) || winsIn(past).some(({ facts }) => facts.term === term);

export const winners = {
  'story.end.replaces': (past, { name, old }) => {
    const { state } = past.head.world.processes.find(({ id }) => id === idOf(past, old));
    const thinksSo = state.context.role?.serves ?? ['leader', 'leading'].includes(state.value);
    return (thinksSo && winsIn(past).at(-1).process === idOf(past, name)) || 'it does not';
  },

  'zookeeper.story.won.id': ofVotes(
    ({ own, voters, running }, { areAll, count }) =>
      voters.every((each) => isEqual(own, each) && beats(own, each)) && (!areAll || count === running.length),
  ),
  'zookeeper.story.won.tie': ofVotes(({ own, voters }, { by, epoch, zxid }) => {
    const hasIt = (vote) =>
      (by === 'epoch' || vote.zxid === rankOf(zxid)) && (!['epoch', 'both'].includes(by) || vote.epoch === epoch);
    return hasIt(own) && voters.every((each) => beats(own, each) && hasIt(each) === isEqual(own, each));
  }),
  'zookeeper.story.won.epochStart': ofVotes(
    ({ own, voters }, { zxid }) => own.zxid === rankOf(zxid) && voters.every((each) => each.zxid < own.zxid),
  ),
  'zookeeper.story.won.zxid': ofVotes(
    ({ own, voters }, { zxid }) => own.zxid === rankOf(zxid) && voters.every((each) => each.zxid < own.zxid),
  ),
  'zookeeper.story.won.epoch': ofVotes(({ own, voters }) => voters.every(({ epoch }) => epoch < own.epoch)),
  'zookeeper.story.won.epochFirst': ofVotes(({ own, rival }) => rival.zxid > own.zxid && rival.epoch < own.epoch),
  'zookeeper.story.won.onlyId': ofVotes(({ own, voters }) => voters.every(({ id }) => id < own.id)),
  'zookeeper.story.won.late': ofVotes(({ own, rival }) => beats(rival, own)),

  'raft.story.won.first': ofWin(isFirstToTimeOut),
  'raft.story.won.onlyLog': ofWin(({ past, win, steps }) => {
    const { processes } = worldAt(past, win.step - 1);
    const endOf = (id) => {
      const { base, entries } = processes.find((each) => each.id === id).disk.stable.log;
      return { term: (toArray(entries).at(-1) ?? base).term, index: base.index + entries.length };
    };
    const { voters } = steps.at(-1).effects.find(({ rule }) => rule === 'majority-voted').facts;
    const own = endOf(win.process);
    const isOlder = ({ term, index }) => (own.term - term || own.index - index) > 0;
    return voters.every((id) => id === win.process || isOlder(endOf(id))) || 'a voter had the same log';
  }),
  'raft.story.won.again': ofWin((election, { failed }) =>
    failed !== election.win.facts.term - 1 || mayHaveLeader(election.past, failed)
      ? 'it may have had one'
      : isFirstToTimeOut(election),
  ),
  'raft.story.won.votes': ofWin(
    (election) =>
      timeoutsOf(election).includes(election.rival) || askedForOldTerm(election) || 'it did not ask earlier',
  ),
  'raft.story.won.log': ofWin(({ past, steps, rival }) => {
    const isRefusedForLog = (step) => {
      const { from, message } = arrivalIn(step) ?? {};
      if (from !== rival || !step.effects.some((effect) => effect.message?.granted === false)) return false;
      const { facts } = step.effects.find(({ rule }) => rule === 'vote-refused') ?? {};
      return facts && (facts.ownTerm - message.last.term || facts.ownIndex - message.last.index) > 0;
    };
    return (steps.some(isRefusedForLog) && winsIn(past).at(-1).process !== rival) || 'no voter had a newer log';
  }),
  'raft.story.won.handover': ofWin(({ past, win, steps }, { leader }) => {
    const isOrder = (step) => arrivalIn(step)?.message.type === 'TimeoutNow' && actorOf(step) === win.process;
    return arrivalIn(steps.findLast(isOrder))?.from === idOf(past, leader) || 'it did not';
  }),

  'paxos.story.won.first': ofWin(({ win, steps }) => {
    const first = steps.find(({ effects }) => effects.some(({ milestone }) => milestone === 'prepared'));
    return (actorOf(first) === win.process && first.occurrence.event.timer === 'silence') || 'it did not';
  }),
  'paxos.story.won.ballot': ofWin(({ win, steps, rival }, { ballot }) => {
    const own = steps.filter((step) => actorOf(step) === rival);
    const hasAsked = own.some(({ effects }) => effects.some(({ facts }) => facts?.ballot === ballot));
    const hasHeard = own.some((step) => {
      const { message } = arrivalIn(step) ?? {};
      return Math.max(message?.ballot, message?.promised ?? 0) > ballot;
    });
    return (ballot < win.facts.ballot && hasAsked && hasHeard) || 'the two have not met';
  }),
};
