import type { Sentence } from '../../../../engine/kernel/describe';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import { leaderKnownTo } from '../ensemble';
import { canDiverge } from '../voter-lists';
import type { Claim } from './kinds';
import { isOpen, overviewOf } from './overview';
import { say } from './say';
import { requestLabel } from './tokens';
import { requestChapter } from './write-claims';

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
  if (!isRunning(processOf(world, leader))) return say('because.forwardsInVain', values);
  const { leads, candidate } = overviewOf(world);
  // A majority can already elect another server before it has promised a new epoch.
  const hasRival = candidate !== null && candidate !== leader && !canDiverge(world, candidate, leader);
  const isOld = leads.some((lead) => lead.id === leader && lead.serves && (lead.isStale || hasRival));
  if (isOld) return say('because.oldLeader', { name: values.leader });
  if (world.processes.length === 1) return null;
  const isAlone = world.processes.every((other) => other.id === id || !isOpen(world, id, other.id));
  const isFollowed = world.processes.some((other) => other.id !== id && leaderKnownTo(other) === id);
  if (leader === id && !isAlone && !isFollowed) return null;
  if (leader === id) return say(isAlone ? 'because.held' : 'because.proposes', values);
  return say(isOpen(world, id, leader) ? 'because.forwards' : 'because.holds', values);
}
