import { type Answers, type Origin, type Report, setupWith, unanswered } from '../../../../engine/contract/answers';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Trace } from '../../../../engine/kernel/trace';
import { isRunning, nameIn, type Setup, type World } from '../../../../engine/kernel/world';
import type { Paxos } from '../../model/state';
import { contextOf, hasRole, phaseOf, stableOf } from '../group';
import { impossibleIn, refusals } from './impossible';
import { type Instance, instanceOf } from './instance';
import { isSearchable, originOf } from './origin';
import { ignoresVotes, reportOn } from './report-on';
import { say } from './say';
import { showPhaseOne } from './show-phase-one';

export const answers: Answers<Paxos> = {
  ask,
  noFacts: { held: null, quorums: [] },
  impossible: (setup) => impossibleIn(instanceIn(setup)),
  origin,
  refusals,
};

const instanceIn = (setup: Setup<Paxos>): Instance => instanceOf(setup, null, ({ stable }) => stable.accepted);

function origin(setup: Setup<Paxos>, world: World<Paxos> | null): Origin | null {
  // A vote in ballot 0 at the start of a run can pass its value on, and then vanish from all disks.
  if (!isSearchable(instanceIn(world?.setup ?? setup))) return null;
  return originOf(instanceIn(setup), (id) => nameIn({ setup }, id));
}

function ask(world: World<Paxos>): Report<Paxos> {
  if (ignoresVotes(world)) return unanswered(say('whichValue', { index: null }), say('ruleOff'), answers.noFacts);
  const votes = { saved: instanceIn(setupWith(world)), accepted: instanceIn(setupWith(world, stableOf)) };
  return reportOn(world, votes, (quorum) => ({ show: (past) => show(past, quorum) }));
}

function show(past: Trace<Paxos>, quorum: readonly ProcessId[]): Trace<Paxos> | null {
  const { processes } = past.head.world;
  const proposers = processes.filter((each) => hasRole(each, 'proposer'));
  const idle = proposers.find((each) => phaseOf(each, 'proposer') === 'idle' && contextOf(each)?.learned === null);
  const proposer = (idle ?? proposers.find(isRunning) ?? proposers[0])?.id;
  // It wants a value that no acceptor has, so that the run shows whether it may keep it.
  const value = [...'zwvutsrqpo'].find((each) =>
    processes.every((member) => stableOf(member).accepted?.value !== each),
  );
  if (proposer === undefined || value === undefined) return null;
  const start = { type: 'request', process: proposer, request: { type: 'propose', value } } as const;
  return showPhaseOne(past, { proposer, isIdle: idle !== undefined, quorum, start, goal: 'proposed' });
}
