import type { Finding } from '../../../../engine/contract/describe';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { worldAt } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { isRunning, processOf, type World } from '../../../../engine/kernel/world';
import { lastZxidOf } from '../../model/data/database';
import type { ServerPlace, ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { contextOf } from '../ensemble';
import { contestIn } from '../story/election-claims';
import { countsLog, overviewOf } from '../story/overview';
import { say } from '../story/say';
import { downBy, lastActOn } from './acts';
import {
  awaitsDisk,
  diskAtWork,
  finding,
  found,
  general,
  type Inquiry,
  lastStepOf,
  reaches,
  reasonOf,
  serverOf,
} from './inquiry';
import { toldOf } from './message';

/** Why a server is in its current state: describes the step that took it there. */
export function whyHere(inquiry: Inquiry, id: ProcessId): readonly Finding[] {
  const server = serverOf(inquiry, id);
  if (!isRunning(server)) return [];
  const entered = lastStepOf(inquiry, id, entrance(server.state.value));
  if (entered === null) return [];
  const [first, ...others] = toldOf(inquiry, entered.index);
  return first === undefined ? [] : [first, ...whyNoOther(worldAt(inquiry.trace, entered.index - 1), id), ...others];
}

/** Why a server that has left its role does not vote yet. */
export function whyLeaving(inquiry: Inquiry, id: ProcessId): readonly Finding[] {
  const writes = diskAtWork(inquiry, id);
  return [awaitsDisk(id), general('rule.disk-before-vote'), ...(writes === null ? [] : [writes])];
}

/** Why a server has the best vote of a running election. */
export const whyWins = ({ world }: Inquiry, id: ProcessId): readonly Finding[] => [
  found(say('claim.favourite', { name: id })),
  ...whyNoOther(world, id),
  general(countsLog(world) ? 'story.because.vote' : 'question.vote.byId'),
];

/** Why a server wins, and not another one: how the votes compare before it decides. */
function whyNoOther(world: World<ZooKeeper>, id: ProcessId): readonly Finding[] {
  const election = contextOf(processOf(world, id))?.election;
  if (election === undefined || election.proposal.leader !== id) return [];
  const votes = overviewOf(world).electors.flatMap((each) => contextOf(processOf(world, each))?.election.initial ?? []);
  const contest = contestIn(world, votes, election.proposal);
  if (contest === null) return [];
  const component = ['epoch', 'zxid', 'id'][contest.rows.findIndex(({ decides }) => decides)] ?? '';
  return [finding('leads.beats', { name: contest.winner, other: contest.loser, component })];
}

/** Recognizes the step that enters a state, by the decision that ends the previous state. */
function entrance(place: ServerPlace): (step: Step<ZooKeeper>) => boolean {
  if (!('looking' in place)) return (step) => reaches(step, 'leaderElected');
  return place.looking === 'finalizing'
    ? (step) => reasonOf(step, 'votes-quorum') !== null
    : (step) => reasonOf(step, 'round-begins') !== null || leftFinalWait(step);
}

/** A better vote ends the final wait. The same step stops the timer. */
const leftFinalWait = ({ effects }: Step<ZooKeeper>): boolean =>
  effects.some((effect) => effect.type === 'stopTimer' && effect.timer === 'finalize');

/** Why a server is down, and what is on its disk. */
export function whyDown({ trace, world, upTo }: Inquiry, id: ProcessId): readonly Finding[] {
  const server = processOf(world, id);
  if (server === undefined || isRunning(server)) return [];
  const by = downBy(trace, upTo, id);
  const { stable } = server.disk;
  return [
    by === null
      ? finding('down.neverStarted', { name: id })
      : finding(`down.${by.type}`, { name: id }, { step: by.step }),
    finding('down.disk', {
      zxid: shortZxid(lastZxidOf(stable)),
      epoch: stable.currentEpoch,
      count: stable.history.length,
    }),
  ];
}

/** Why a server does nothing: it is paused, and its messages wait. */
export function whyPaused({ trace, world, upTo }: Inquiry, id: ProcessId): readonly Finding[] {
  const server = processOf(world, id);
  if (server?.status !== 'paused') return [];
  return [
    finding('isPaused', { who: [id] }, { step: lastActOn(trace, upTo, id, 'pause') }),
    finding('paused.waiting', { count: server.waiting.length }),
  ];
}
