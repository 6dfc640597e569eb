import { type Answers, type Finding, type Report, setupWith, unanswered } from '../../../../engine/contract/answers';
import { duration, type ProcessId } from '../../../../engine/kernel/ids';
import { isRunning, type Setup, type World } from '../../../../engine/kernel/world';
import { voteIn } from '../../model/multi/slots';
import type { MultiPaxos } from '../../model/multi/state';
import { contextOf, type Server, stableOf } from '../multi/cluster';
import { impossibleIn, refusals } from './impossible';
import { type Instance, instanceOf } from './instance';
import { ignoresVotes, reportOn } from './report-on';
import { say } from './say';
import { showPhaseOne } from './show-phase-one';

export const answers: Answers<MultiPaxos> = {
  ask,
  noFacts: { slots: [] },
  impossible: (setup) => usedSlots(setup).flatMap((slot) => impossibleIn(instanceAt(setup, slot))),
  refusals,
};

const mostSlots = 20;

/** Asks about the first slots with a vote that no server has learned yet, or else about the next free one. */
function ask(world: World<MultiPaxos>): Report<MultiPaxos> {
  if (ignoresVotes(world)) return unanswered(say('whichValue', { index: null }), say('ruleOff'), answers.noFacts);
  const [saved, accepted] = [setupWith(world), setupWith(world, stableOf)];
  const first = Math.max(...accepted.processes.map(({ stable }) => stable.slots.open));
  const open = usedSlots(accepted)
    .filter((slot) => slot >= first)
    .slice(0, mostSlots);
  const reports = (open.length > 0 ? open : [first]).map((slot) => {
    const votes = { saved: instanceAt(saved, slot), accepted: instanceAt(accepted, slot) };
    return { slot, ...reportOn(world, votes, (quorum) => shownBy(world, slot, quorum)) };
  });
  return {
    topics: reports.flatMap(({ topics }) => topics),
    facts: { slots: reports.map(({ slot, facts }) => ({ slot, ...facts })) },
  };
}

/** A proposer also counts its own log. So it must belong to the quorum, or have no newer vote in this slot. */
function shownBy(
  { processes }: World<MultiPaxos>,
  slot: number,
  quorum: readonly ProcessId[],
): Pick<Finding<MultiPaxos>, 'show'> {
  const ballotOf = (server: Server): number => voteIn(stableOf(server).slots, slot)?.ballot ?? -1;
  const members = processes.filter(({ id }) => quorum.includes(id));
  const newest = Math.max(...members.map(ballotOf));
  const able = processes.filter((each) =>
    each.kind === 'server' ? members.includes(each) : each.kind === 'proposer' && ballotOf(each) <= newest,
  );
  const idle = able.find((each) => contextOf(each)?.lead === null);
  const proposer = (idle ?? able.find(isRunning) ?? able[0])?.id;
  if (proposer === undefined) return {};
  const start = { type: 'timer', process: proposer, timer: 'silence', after: duration(0) } as const;
  return { show: (past) => showPhaseOne(past, { proposer, isIdle: idle !== undefined, quorum, start, goal: 'leads' }) };
}

const usedSlots = ({ processes }: Setup<MultiPaxos>): readonly number[] =>
  Array.from({ length: Math.max(...processes.map(({ stable }) => stable.slots.votes.length)) }, (_, i) => i + 1).filter(
    (slot) => processes.some(({ stable }) => voteIn(stable.slots, slot) !== null),
  );

const instanceAt = (setup: Setup<MultiPaxos>, slot: number): Instance =>
  instanceOf(setup, slot, ({ stable }) => voteIn(stable.slots, slot));
