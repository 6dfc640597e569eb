import type { Era } from '../../../../../engine/contract/story';
import type { Instant } from '../../../../../engine/kernel/ids';
import { actorOf } from '../../../../../engine/kernel/run';
import type { Vector } from '../../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../../ui/panels/sheet';
import { contextOf, placeOf, type Server, stableOf } from '../../../explain/ensemble';
import { sharedLength } from '../../../explain/story/committed';
import { diskFiles } from '../../../model/data/log-files';
import type { Transaction } from '../../../model/messages';
import type { Stable, ZabPhase, ZooKeeper } from '../../../model/state';
import { recoverySteps, worldAfterStep } from '../recovery-steps';

/** How far each server is, and what one of them has on its disk and has loaded from it. */
export interface StartUp {
  readonly tokens: readonly ServerToken[];
  readonly server: ServerToken;
  readonly disk: Stable;
  /** What the server has in memory for its disk. */
  readonly wanted: Stable;
  readonly snapshotName: string;
  readonly logs: readonly (Writes & { readonly name: string })[];
  readonly unwritten: Writes;
  /** Null if the server is not running. */
  readonly loaded: Loaded | null;
}

export interface ServerToken {
  readonly name: string;
  readonly phase: ZabPhase | 'election' | 'down';
  readonly era: Era;
  readonly leads: boolean;
  readonly isPaused: boolean;
}

/** A part of a log, from one position up to another. */
export interface Writes {
  readonly log: Vector<Transaction>;
  readonly from: number;
  readonly to: number;
}

export interface Loaded {
  readonly at: Instant;
  readonly snapshot: Stable['snapshot'];
  readonly replayed: Writes;
  /** Whether the snapshot and the log files are still those that it has read. */
  readonly isOnDisk: boolean;
}

/** The server is the chosen one, or else the last that has started. */
export function startUpOf({ trace, step, world, chosen }: SheetMoment<ZooKeeper>): StartUp {
  const boot = recoverySteps(trace, step).boots.findLast((each) => chosen === null || actorOf(each) === chosen);
  const id = chosen ?? (boot && actorOf(boot));
  const server = world.processes.reduce((found, each) => (each.id === id ? each : found));
  const [disk, wanted] = [server.disk.stable, stableOf(server)];
  const [snapshot, ...logs] = diskFiles(disk);
  const booted = boot && contextOf(server) && processOf(worldAfterStep(trace, boot), server.id);
  const written = sharedLength(disk.history, wanted.history, disk.history.length);
  return {
    tokens: world.processes.map((each) => tokenOf(each, world)),
    server: tokenOf(server, world),
    disk,
    wanted,
    snapshotName: snapshot?.name ?? '',
    logs: disk.files.map((file, i) => ({ ...file, log: disk.history, name: logs[i]?.name ?? '' })),
    unwritten: { log: wanted.history, from: written, to: wanted.history.length },
    loaded: boot && booted ? loadedBy(booted, boot.at, disk) : null,
  };
}

function tokenOf(server: Server, world: World<ZooKeeper>): ServerToken {
  const phase = placeOf(server)?.phase ?? 'down';
  const role = contextOf(server)?.role;
  return {
    name: nameIn(world, server.id),
    phase,
    era: phase === 'broadcast' && role ? role.epoch : 'vacant',
    leads: role?.type === 'leader',
    isPaused: server.status === 'paused',
  };
}

function loadedBy(booted: Server, instant: Instant, disk: Stable): Loaded {
  const { snapshot, history } = stableOf(booted);
  // A replayed world shares no objects with the present one.
  const [read, present] = [booted.disk.stable, disk].map((each) => JSON.stringify(diskFiles(each)));
  return {
    at: instant,
    snapshot,
    replayed: { log: history, from: snapshot.length, to: contextOf(booted)?.loaded ?? 0 },
    isOnDisk: read === present,
  };
}
