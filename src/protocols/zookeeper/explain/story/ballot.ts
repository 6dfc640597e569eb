import type { Token } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { oncePer } from '../../../../engine/kernel/once-per';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import type { Vote } from '../../model/messages';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { contextOf, placeOf, voteOf } from '../ensemble';
import { overviewOf } from './overview';
import { say } from './say';

/** A vote, as a message and a card show it. It has its epoch only if that can decide. */
export function ballotOf({ leader, zxid, peerEpoch: epoch }: Vote, world: World<ZooKeeper>, wave = ''): Token {
  const text = shortZxid(zxid);
  const detail =
    epoch === sharedEpoch(world)
      ? { full: say('token.zxid', { zxid: text }), short: text }
      : { full: say('token.epochAndZxid', { epoch, zxid: text }), short: `e${epoch} · ${text}` };
  const final = adoptedCandidate(world) === leader;
  const ballot: Token = { form: 'vote', label: nameIn(world, leader), era: 'vacant', final, wave };
  // In the paper, a vote names no history.
  return world.setup.config.variant === 'paper' ? ballot : { ...ballot, detail };
}

/** The epoch of all running voters and of their votes. Null if there are several. */
export const sharedEpoch = oncePer((world: World<ZooKeeper>): number | null => {
  const epochs = new Set<number>();
  for (const server of world.processes) {
    const context = contextOf(server);
    if (context === null || context.isObserver) continue;
    epochs.add(context.stable.currentEpoch);
    if (placeOf(server)?.state === 'LOOKING') epochs.add(context.election.proposal.peerEpoch);
  }
  const [only = null] = epochs;
  return epochs.size === 1 ? only : null;
});

/** The best candidate, once another server votes for it or it needs none. To name it earlier would give the winner away. */
export const adoptedCandidate = oncePer((world: World<ZooKeeper>): ProcessId | null => {
  const { candidate, electors, leads, config } = overviewOf(world);
  if (candidate === null) return null;
  const isAdopted = electors.some((id) => id !== candidate && voteOf(processOf(world, id))?.leader === candidate);
  return isAdopted || leads.some(({ id }) => id === candidate) || isQuorum(config, [candidate]) ? candidate : null;
});
