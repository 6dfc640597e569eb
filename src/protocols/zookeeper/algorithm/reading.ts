import type { Handler, Handling, Line, Value } from '../../../engine/contract/algorithm';
import { nameIn, type Setup } from '../../../engine/kernel/world';
import { arrival, countOf, fired, none } from '../../shared/algorithm';
import { contextAfter, contextBefore, idsIn } from '../../shared/line-values';
import type { Packet, Vote } from '../model/messages';
import type { ZooKeeper } from '../model/state';
import { shortZxid, type Zxid } from '../model/zxid';

// What the lines of several phases read from a step.

export type ServerStep = Handling<ZooKeeper>;
export type ServerHandler = Handler<ZooKeeper>;
export type ServerLine = Line<ZooKeeper>;

/** In the order in which votes are compared. */
export const voteText = (setup: Setup<ZooKeeper>, { peerEpoch, zxid, leader }: Vote): Value =>
  leader < 0 ? none : `(${peerEpoch}, ${shortZxid(zxid)}, ${nameIn({ setup }, leader)})`;

/** How many of the voters a list has. */
export function shareOfVoters(step: ServerStep, ids: unknown): Value {
  const { voters } = contextAfter(step).config;
  return countOf(voters.filter((id) => idsIn(ids).includes(id)).length, voters.length);
}

export const zxidIn = (step: ServerStep, ...types: readonly Packet['type'][]): string =>
  shortZxid(arrival(step, ...types).zxid);

export function zxidsText(zxids: readonly Zxid[]): Value {
  const all = zxids.map(shortZxid);
  return all.length > 2 ? `${all[0]}…${all.at(-1)}` : all.join(' ') || none;
}

/** Whether the server gives up its role in this step. */
export const departs = (step: ServerStep): boolean => fired(step, 'leader-lost', 'quorum-lost');

/** Whether the step has added transactions to the log. */
export const hasLogged = (step: ServerStep): boolean =>
  contextAfter(step).stable.history.length > contextBefore(step).stable.history.length;

export const isPaper = ({ config }: Setup<ZooKeeper>): boolean => config.variant === 'paper';
export const isZooKeeper = (setup: Setup<ZooKeeper>): boolean => !isPaper(setup);
