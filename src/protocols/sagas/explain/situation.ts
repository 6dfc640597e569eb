import type { StorySentence } from '../../../engine/contract/story';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { Facts } from '../../../engine/kernel/protocol';
import type { Sentence } from '../../../engine/kernel/sentence';
import { isRunning, type Process, positionOf, processOf, type World } from '../../../engine/kernel/world';
import { proved } from '../../shared/proved';
import { type Database, emptyDatabase, orderService, recordOf, type Shop, type StepRecord } from '../model/state';

export const say = (id: string, values: Facts = {}): Sentence => ({ id: `sagas.${id}`, values });

/** A text that stays true after a broken assumption. */
export const fact = (id: string, values: Facts = {}): StorySentence => proved(say(id, values));

/** What a process has committed. */
export const diskOf = (world: World<Shop>, id: ProcessId): Database =>
  processOf(world, id)?.disk.stable ?? emptyDatabase;

export const stateOf = (process: Process<Shop> | undefined): string | null =>
  isRunning(process) ? String(process.state.value) : null;

/** The record of an order that is the newest or still open. That of an earlier one would read as a part of the newest. */
export function shownRecord(database: Database, world: World<Shop>): StepRecord | null {
  const { orders, calls } = diskOf(world, orderService);
  const { lastRecord: record } = database;
  if (record === null || record.order >= (calls[0]?.call.order ?? orders.length)) return record;
  return recordOf(database, orders.length) ?? null;
}

/** The state of a service in that order. */
export const shownState = (process: Process<Shop>, world: World<Shop>): string | null =>
  isRunning(process) ? (shownRecord(process.state.context.database, world)?.state ?? 'idle') : null;

/** Why a service cannot answer the order service. Null if it can. */
export function obstacleTo(world: World<Shop>, id: ProcessId): 'stopped' | 'cut' | null {
  if (processOf(world, id)?.status !== 'up') return 'stopped';
  const [a, b] = [positionOf(world, orderService), positionOf(world, id)];
  return [world.links[a]?.[b], world.links[b]?.[a]].some((link) => link?.cut || link?.loss === 1) ? 'cut' : null;
}

export const writeRequest = (request: Shop['request']): string =>
  request.type === 'read' ? 'read' : `${request.type} ${request.amount}`;
