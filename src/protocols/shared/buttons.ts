import type { UsualRequest } from '../../engine/contract/buttons';
import type { Invitation } from '../../engine/contract/key-sentences';
import type { ProcessId } from '../../engine/kernel/ids';
import type { Facts, ProtocolTypes } from '../../engine/kernel/protocol';
import type { Sentence } from '../../engine/kernel/sentence';
import { isRunning, nameIn, processOf, type World } from '../../engine/kernel/world';
import { majority } from './quorum';

/** A text for the buttons that several protocols need. */
export const buttonText = (id: string, values: Facts = {}): Sentence => ({ id: `story.button.${id}`, values });

export const impossible = (reason: Sentence): UsualRequest => ({ type: 'impossible', reason });

/** A request that only this process can take. */
export function requestTo<P extends ProtocolTypes>(world: World<P>, id: ProcessId, request: string): UsualRequest {
  const name = nameIn(world, id);
  return processOf(world, id)?.status === 'up'
    ? { type: 'possible', command: `${name} ${request}`, target: id }
    : { type: 'impossible', reason: buttonText('notRunning', { name }), target: id };
}

/**
 * The leader and its nearest voters, or without a leader the last voters: as many as leave a quorum on the other side.
 * That quorum is running, if enough voters are. If no voter can be spared, it is one process.
 */
export function largestMinority<P extends ProtocolTypes>(
  world: World<P>,
  voters: readonly ProcessId[],
  leader: ProcessId | null,
  isQuorum = (ids: readonly ProcessId[]): boolean => ids.length >= majority(voters.length),
): readonly ProcessId[] {
  const distance = (id: ProcessId): number => (leader === null ? 0 : Math.abs(id - leader));
  const running = voters.filter((id) => id !== leader && processOf(world, id)?.status === 'up');
  const counted = isQuorum(running) ? running : voters;
  const minority = leader === null ? [] : [leader];
  for (const id of voters.toReversed().toSorted((a, b) => distance(a) - distance(b))) {
    const others = counted.filter((other) => other !== id && !minority.includes(other));
    if (id !== leader && isQuorum(others)) minority.push(id);
  }
  return minority.length > 0 ? minority : voters.slice(-1);
}

/** The last participant that runs, because a cut around a dead one would change nothing. */
export function oneParticipant<P extends ProtocolTypes>(
  world: World<P>,
  ids: readonly ProcessId[],
): readonly ProcessId[] {
  const running = ids.filter((id) => isRunning(processOf(world, id)));
  return (running.length > 0 ? running : ids).slice(-1);
}

/** The processes that would still be up without this one. */
export const othersUp = <P extends ProtocolTypes>({ processes }: World<P>, one: ProcessId): readonly ProcessId[] =>
  processes.filter(({ id, status }) => id !== one && status === 'up').map(({ id }) => id);

/** Asks for Kill, and says how many of the voters a majority needs, unless it needs them all. */
export function killWithMajority(
  { processes }: { readonly processes: readonly unknown[] },
  voters: readonly ProcessId[],
): Invitation | null {
  const [count, need] = [voters.length, majority(voters.length)];
  const values = { need, count, hasNonVoters: processes.length > count };
  return need < count ? { because: { id: 'story.invite.enough', values } } : null;
}
