import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { leaderKnownTo } from '../ensemble';
import { canDiverge, configOf } from '../voter-lists';
import type { Claim } from './kinds';
import { followersOf, isOpen, overviewOf } from './overview';
import { fact, surprise, surprisingFact } from './say';
import { requestLabel } from './tokens';
import { commitsAlone, requestChapter } from './write-claims';

const longestRequest = 24;
export const requestText = (request: ZooKeeper['request']): string => requestLabel(request, longestRequest);

export const meaningOfWrite = (world: World<ZooKeeper>, id: ProcessId): Partial<Claim> => ({
  because: afterWrite(world, id),
  chapter: requestChapter(world, id),
});

function afterWrite(world: World<ZooKeeper>, id: ProcessId): Sentence | null {
  const leader = leaderKnownTo(processOf(world, id));
  if (leader === null) return null;
  const values = { name: nameIn(world, id), leader: nameIn(world, leader) };
  const { leads, candidate } = overviewOf(world);
  const lead = leads.find((each) => each.id === leader && each.serves);
  if (lead === undefined) return surprisingFact('forwardsInVain', values);
  // A majority can already elect another server before it has promised a new epoch.
  const hasRival = candidate !== null && candidate !== leader && !canDiverge(world, candidate, leader);
  const old = surprise('oldLeader', { name: values.leader });
  if (lead.isStale || hasRival) return old;
  if (world.processes.length === 1) return null;
  const isAlone = world.processes.every((other) => other.id === id || !isOpen(world, id, other.id));
  const isFollowed = world.processes.some((other) => other.id !== id && leaderKnownTo(other) === id);
  if (leader === id && !isAlone && !isFollowed) return null;
  if (leader === id && isAlone) return surprisingFact('held', values);
  if (!isOpen(world, id, leader)) return surprisingFact('holds', values);
  const receivers = followersOf(world, leader).filter((each) => isOpen(world, leader, each));
  if (!commitsAlone(world) && !isQuorum(configOf(world, leader), receivers)) return old;
  return fact(leader === id ? 'because.proposes' : 'because.forwards', values);
}
