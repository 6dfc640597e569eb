import type { Past } from '../../../../engine/contract/story';
import type { ProcessId, StepIndex } from '../../../../engine/kernel/ids';
import { slice } from '../../../../engine/kernel/vector';
import { isRunning, type Process, processOf, type World } from '../../../../engine/kernel/world';
import type {
  CommitContext,
  CommitStable,
  Decision,
  PaxosCommit,
  Reports,
  Role,
  Value,
  Votes,
} from '../../model/commit/state';
import { decisionFrom } from '../../model/commit/votes';
import { isEnough } from '../../model/is-enough';
import { needed } from '../../model/quorums';

export type Member = Process<PaxosCommit>;
export type CommitPast = Past<PaxosCommit>;

export const contextOf = (member: Member | undefined): CommitContext | null =>
  isRunning(member) ? member.state.context : null;
export const stableOf = (member: Member): CommitStable => contextOf(member)?.stable ?? member.disk.stable;
export const placeOf = (member: Member | undefined, role: Role): string | null =>
  isRunning(member) ? (member.state.places[role] ?? null) : null;
/** What a process mainly does. An acceptor that leads shows that. */
export const mainPlace = (member: Member | undefined): string | null =>
  placeOf(member, member?.kind === 'participant' ? 'participant' : 'leader');

/** Whether a participant is prepared and does not know the outcome. If it is down, its disk knows that. */
export const isInDoubt = (member: Member): boolean => {
  const { vote, outcome } = stableOf(member);
  return vote === 'prepared' && outcome === null;
};

/** In these states, a leader tries to finish the transaction. */
const trying: readonly (string | null)[] = ['collecting', 'preparing', 'proposing', 'waiting'];
export const isTrying = (member: Member | undefined): boolean => trying.includes(placeOf(member, 'leader'));

/** Who leads now: the process with the newest ballot, or else the coordinator. */
export function leaderOf({ processes, setup }: World<PaxosCommit>): ProcessId | null {
  const leading = processes.filter((member) => isRunning(member) && setup.config.leaders.includes(member.id));
  const ballotOf = (member: Member): number => contextOf(member)?.ballot ?? 0;
  return leading.toSorted((a, b) => ballotOf(b) - ballotOf(a))[0]?.id ?? null;
}

/** All votes that an acceptor has had, by ballot. A vote that enough of them have had stays chosen. */
export const votesOf = ({ votes, earlier }: CommitStable): readonly Votes[] => [votes, ...earlier];
/** The same for the disks of all acceptors. */
export const savedVotes = ({ processes, setup }: World<PaxosCommit>): Reports =>
  processes.flatMap(({ id, disk }) =>
    setup.config.acceptors.includes(id) ? votesOf(disk.stable).map((votes) => ({ from: id, votes })) : [],
  );

/** The acceptors that are neither down nor paused, and whether they are enough for both phases of a new ballot. */
export function acceptorsLeft(world: World<PaxosCommit>) {
  const { config } = world.setup;
  const { quorums, acceptors } = config;
  const up = acceptors.filter((id) => processOf(world, id)?.status === 'up');
  const need = Math.max(needed(quorums, acceptors, 'promise'), needed(quorums, acceptors, 'accept'));
  const canFinish = isEnough(config, 'promise', up) && isEnough(config, 'accept', up);
  return { left: up.length, need, of: acceptors.length, quorums: quorums.type, canFinish };
}

/** What the instances have chosen so far, and the step that decided the transaction. */
export interface Outcome {
  readonly chosen: readonly (Value | null)[];
  readonly decision: Decision | null;
  readonly step: StepIndex | null;
  /** The acceptors with the votes that decided. */
  readonly by: readonly ProcessId[];
}
const outcomes = new WeakMap<object, Outcome>();

/** The votes on the disks decide. So the outcome is fixed before any process knows it. */
export function outcomeIn({ milestones, setup }: Pick<CommitPast, 'milestones' | 'setup'>): Outcome {
  const known = outcomes.get(milestones);
  if (known !== undefined) return known;
  const found = findOutcome({ milestones, setup });
  outcomes.set(milestones, found);
  return found;
}

function findOutcome({ milestones, setup }: Pick<CommitPast, 'milestones' | 'setup'>): Outcome {
  const { config, rulesOff } = setup;
  const isQuorum = (ids: readonly ProcessId[]): boolean => isEnough(config, 'accept', ids);
  const voters = new Map<string, ProcessId[]>();
  let chosen: readonly (Value | null)[] = config.participants.map(() => null);
  for (const { milestone, process, facts, step } of slice(milestones)) {
    if (milestone !== 'accepted') continue;
    for (const [i, vote] of (facts.votes as readonly string[]).entries()) {
      if (vote === '-') continue;
      const by = voters.get(`${i} ${vote}`) ?? [];
      if (!by.includes(process)) by.push(process);
      voters.set(`${i} ${vote}`, by);
      if (isQuorum(by) && chosen[i] === null) chosen = chosen.with(i, vote.replace(/^\d+: /, '') as Value);
    }
    const decision = decisionFrom(chosen, rulesOff);
    if (decision !== null) {
      const by = [...new Set([...voters.values()].filter(isQuorum).flat())];
      return { chosen, decision, step, by };
    }
  }
  return { chosen, decision: null, step: null, by: [] };
}
