import type { ProcessId } from '../../../../engine/kernel/ids';
import type { RuleId } from '../../../../engine/kernel/protocol';
import { isRunning, type Process, type Reached, type World } from '../../../../engine/kernel/world';
import { mayAccept } from '../../model/ballots';
import { isEnough } from '../../model/is-enough';
import { type Command, type Vote, voteIn } from '../../model/multi/slots';
import type { MultiContext, MultiPaxos, MultiStable } from '../../model/multi/state';
import { oncePerWorld } from '../once-per-world';
import { reachedBy } from '../reached-by';

export type Server = Process<MultiPaxos>;

export const contextOf = (server: Server | undefined): MultiContext | null =>
  isRunning(server) ? server.state.context : null;
export const stableOf = (server: Server): MultiStable => contextOf(server)?.stable ?? server.disk.stable;
export const stateOf = (server: Server | undefined): string => (isRunning(server) ? server.state.value : 'down');

/** Whether a quorum has promised a newer ballot, so that this leader can no longer get a value chosen. */
export function isReplaced(
  { processes, setup }: World<MultiPaxos>,
  ballot: number,
  rulesOff: readonly RuleId[] = [],
): boolean {
  const left = processes.filter(({ disk }) => !mayAccept(ballot, disk.stable, rulesOff)).map(({ id }) => id);
  return isEnough(setup.config, 'promise', left);
}

/** Whether a leader can still get a value chosen. */
export function reachesQuorum(world: World<MultiPaxos>, leader: ProcessId | null): boolean {
  const reached = leader === null ? [] : reachedBy(world, leader).map(({ id }) => id);
  return isEnough(world.setup.config, 'accept', reached);
}

/** The leader with the newest ballot. */
export function leaderOf(world: World<MultiPaxos>): ProcessId | null {
  const leading = world.processes.filter((server) => stateOf(server) === 'leading');
  const ballotOf = (server: Server): number => contextOf(server)?.lead?.ballot ?? 0;
  return leading.toSorted((a, b) => ballotOf(b) - ballotOf(a))[0]?.id ?? null;
}

/** The chosen value of a slot, even if nobody knows it yet. `without` names votes that must not count. */
export const chosenValue = (...where: Parameters<typeof chosenCommand>): string | null =>
  chosenCommand(...where)?.value ?? null;

type Unsaved = readonly Pick<Reached, 'process' | 'facts'>[];

export const chosenCommand = (world: World<MultiPaxos>, slot: number, without: Unsaved = []): Command | null =>
  without.length > 0 ? countVotes(world, slot, without) : chosenIn(world, slot);
const chosenIn = oncePerWorld((world: World<MultiPaxos>, slot: number) => countVotes(world, slot, []));

function countVotes({ processes, setup }: World<MultiPaxos>, slot: number, without: Unsaved): Command | null {
  const votes = processes.flatMap(({ id, disk }) => {
    const vote = voteIn(disk.stable.slots, slot);
    if (vote === null) return [];
    return [vote.ballot, ...(vote.earlier ?? [])]
      .filter((ballot) => !without.some(({ process, facts }) => process === id && facts.ballot === ballot))
      .map((ballot) => ({ ...vote, id, ballot }));
  });
  const isChosen = ({ ballot, value }: Vote): boolean => {
    const by = votes.filter((vote) => vote.ballot === ballot && vote.value === value).map(({ id }) => id);
    return isEnough(setup.config, 'accept', by);
  };
  return votes.find(isChosen) ?? null;
}
