import type { Past } from '../../../engine/contract/story';
import type { ProcessId } from '../../../engine/kernel/ids';
import { slice } from '../../../engine/kernel/vector';
import { isRunning, type Process } from '../../../engine/kernel/world';
import { isQuorum, quorumsIn } from '../model/quorums';
import type { Paxos, PaxosContext, Proposal, Role, Stable } from '../model/state';

export type Member = Process<Paxos>;

export const contextOf = (member: Member | undefined): PaxosContext | null =>
  isRunning(member) ? member.state.context : null;
export const stableOf = (member: Member): Stable => contextOf(member)?.stable ?? member.disk.stable;
export const phaseOf = (member: Member | undefined, role: Role): string | null =>
  isRunning(member) ? (member.state.places[role] ?? null) : null;
export const hasRole = ({ kind }: Pick<Member, 'kind'>, role: Role): boolean => kind === role || kind === 'server';

export interface Choice extends Proposal {
  readonly by: readonly ProcessId[];
  /** The step in which the last vote came that was needed. 0 if the disks had all of them at the start. */
  readonly step: number;
}
const choices = new WeakMap<object, Choice | null>();

/** The first value that a quorum has accepted in one ballot. It can be chosen before any process knows it. */
export function chosenIn({ milestones, setup }: Past<Paxos>): Choice | null {
  const known = choices.get(milestones);
  if (known !== undefined) return known;
  const found = firstChoice({ milestones, setup });
  // All runs begin with the same empty list, but their disks differ.
  if (milestones.length > 0) choices.set(milestones, found);
  return found;
}

function firstChoice({ milestones, setup }: Pick<Past<Paxos>, 'milestones' | 'setup'>): Choice | null {
  const { quorums, acceptors } = setup.config;
  const votes = new Map<string, ProcessId[]>();
  for (const { process, ballot, value, step } of votesIn({ milestones, setup })) {
    const by = votes.get(`${ballot} ${value}`) ?? [];
    if (!by.includes(process)) by.push(process);
    votes.set(`${ballot} ${value}`, by);
    if (isQuorum(quorumsIn(quorums, ballot), acceptors, 'accept', by)) return { ballot, value, by: [...by], step };
  }
  return null;
}

/** The votes on the disks at the start, then those of the run. */
export function* votesIn({
  milestones,
  setup,
}: Pick<Past<Paxos>, 'milestones' | 'setup'>): Generator<
  Proposal & { readonly process: ProcessId; readonly step: number }
> {
  for (const { id, stable } of setup.processes)
    if (stable.accepted !== null && setup.config.acceptors.includes(id))
      yield { ...stable.accepted, process: id, step: 0 };
  for (const { milestone, process, facts, step } of slice(milestones))
    if (milestone === 'accepted') yield { process, ballot: Number(facts.ballot), value: String(facts.value), step };
}
