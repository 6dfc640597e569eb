import type { WhatIf } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { hasCutLink, isRunning, nameIn, type World } from '../../../../engine/kernel/world';
import { type Log, type Position, termAt } from '../../model/log';
import type { Raft } from '../../model/state';
import { type Server, stableOf, wouldVote } from '../cluster';
import { areEnough, overviewOf } from './overview';
import { say } from './say';

/**
 * What erases an entry of an older term: its leader loses power, so that nothing more arrives from it, and a server without the
 * entry wins the next election.
 */
export function ifErased(world: World<Raft>, leader: ProcessId, { index, term }: Position): WhatIf | null {
  const logOf = (server: Server): Log => stableOf(server).log;
  const others = world.processes.filter(({ id }) => id !== leader);
  const winner = others.find((rival) => {
    const voters = others.filter((voter) => wouldVote(world, { voter, candidate: rival }, 'next'));
    const ids = voters.map(({ id }) => id);
    // In a term that the voters have seen, they have voted already.
    const isNext = voters.every((each) => stableOf(each).term <= stableOf(rival).term);
    return isNext && termAt(logOf(rival), index) !== term && areEnough(overviewOf(world).members, ids);
  });
  if (winner === undefined) return null;
  const [name, other] = [nameIn(world, leader), nameIn(world, winner.id)];
  const starts = isRunning(winner) ? [] : [`start ${other}`];
  return {
    asks: say('ask.erases', { name, other }),
    // The story goes on from the last act, so that is the crash.
    commands: [
      ...starts,
      `timer ${other} electionTimeout in 1ms`,
      ...(hasCutLink(world) ? ['heal'] : []),
      `die ${name}`,
    ],
  };
}
