import type { WhatIf } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { last } from '../../../../engine/kernel/vector';
import { hasCutLink, isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { isRead } from '../../model/broadcast/requests';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { placeOf } from '../ensemble';
import { writeRequest } from '../request-text';
import { countsLog, isFirst, overviewOf } from './overview';
import { say } from './say';
import { isStale } from './stale-read';
import { newZnode, write } from './write';

export const offer = (world: World<ZooKeeper>): WhatIf | null => staleRead(world) ?? missedWrite(world);

/** A follower serves old data only until it gives up its leader. That time is too short to find by trying. */
function staleRead(world: World<ZooKeeper>): WhatIf | null {
  const { leader, config } = overviewOf(world);
  const asked = last(world.requests);
  if (leader === null || asked === undefined || !isRead(asked.request) || isStale(world, asked)) return null;
  const serving = config.voters.filter((id) => serves(world, id));
  const follower = [asked.target, ...serving].find((id) => id !== leader.id && serves(world, id));
  const others = serving.filter((id) => id !== follower);
  if (follower === undefined || hasCutLink(world) || !others.includes(leader.id) || !isQuorum(config, others))
    return null;
  const [name, leaderName, create] = [nameIn(world, follower), nameIn(world, leader.id), newZnode(world)];
  return {
    asks: say('ask.staleRead', { name }),
    commands: [
      `isolate ${name}`,
      `${leaderName} ${writeRequest(create)}`,
      `run answered ${leaderName}`,
      `${name} get ${create.path}`,
    ],
  };
}

/**
 * With equal logs, the largest id wins every election, and that looks like the whole rule. So after a re-election,
 * the follower with the largest id misses a write, and loses the next election by its zxid.
 */
function missedWrite(world: World<ZooKeeper>): WhatIf | null {
  const { leader, config } = overviewOf(world);
  if (leader === null || isFirst(leader) || hasCutLink(world) || world.setup.rulesOff.length > 0) return null;
  if (!countsLog(world)) return null;
  const running = config.voters.filter((id) => isRunning(processOf(world, id)));
  const hasWonById = running.every((id) => id <= leader.id);
  if (!running.every((id) => serves(world, id)) || !(leader.role.epoch === 2 || hasWonById)) return null;
  const canSpareOne = (ids: readonly ProcessId[]): boolean =>
    ids.every((_, i) => isQuorum(config, ids.toSpliced(i, 1)));
  const returning = canSpareOne(running) ? [] : config.voters.filter((id) => !running.includes(id)).slice(-1);
  const voters = [...running, ...returning];
  const request = write(world, leader.id);
  if (request === null || !canSpareOne(voters)) return null;
  const name = nameIn(world, Math.max(...voters.filter((id) => id !== leader.id)));
  const leaderName = nameIn(world, leader.id);
  const before = [...returning.map((id) => `start ${nameIn(world, id)}`), `crash ${name}`, request];
  return {
    asks: say('ask.missesWrite', { name, leader: leaderName }),
    commands: [...before.flatMap((line) => [line, 'run settled']), `crash ${leaderName}`, `start ${name}`],
  };
}

function serves(world: World<ZooKeeper>, id: ProcessId): boolean {
  const server = processOf(world, id);
  return server?.status === 'up' && placeOf(server)?.phase === 'broadcast';
}
