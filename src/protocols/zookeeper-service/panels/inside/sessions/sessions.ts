import type { ProcessId } from '../../../../../engine/kernel/ids';
import { mapEntries } from '../../../../../engine/kernel/persistent-map';
import { at, lowerBound, toArray } from '../../../../../engine/kernel/vector';
import { isCut, isRunning, nameIn, processOf, type World } from '../../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../../ui/panels/sheet';
import type { ServerContext } from '../../../../zookeeper/model/state';
import { worldAfterStep } from '../../../../zookeeper/panels/inside/recovery-steps';
import { shownLeader } from '../../../../zookeeper/panels/inside/shown-leader';
import { ownerOf } from '../../../explain/overview';
import { trackedIn } from '../../../model/server/tracker';
import { linksOf, servingOf, type Tracked } from '../../../model/server/turn';
import { clientOf, serverOf, serversIn } from '../../../model/servers-only';
import type { Service } from '../../../model/state';

/** The sessions of the leader, and the local ones of the chosen server. Times are in milliseconds. */
export interface Sessions {
  /** Null if no leader serves. */
  readonly leader: string | null;
  readonly isPaused: boolean;
  readonly epoch: number;
  readonly tickTime: number;
  readonly rows: readonly SessionRow[];
}

export interface SessionRow extends Pick<Tracked, 'heardAt' | 'timeout' | 'expiresAt' | 'isLocal'> {
  readonly session: string;
  readonly client: string;
  /** The server that decides its end. */
  readonly server: string;
  /** When its timer fires. With a wrong clock, that is not the time of its bucket. */
  readonly firesAt: number;
  readonly state: 'open' | 'closing' | 'expired';
  /** A new leader has started the timeout, without having heard from the client. */
  readonly isInherited: boolean;
  /** A learner that has heard from the client, and has not told the leader yet. */
  readonly heardBy: string | null;
  readonly fault: 'down' | 'paused' | 'noServer' | 'cutOff' | null;
  readonly hasChanged: boolean;
  readonly isChosen: boolean;
}

type Entry = readonly [session: string, tracked: Tracked];

export function sessionsOf(moment: SheetMoment<Service>): Sessions {
  const { world, chosen } = moment;
  const leader = shownLeader(serversIn(world), chosen, { mustServe: true });
  const other = chosen === null ? null : serverOf(processOf(world, chosen));
  return {
    leader: leader && nameIn(world, leader.self),
    isPaused: leader !== null && processOf(world, leader.self)?.status === 'paused',
    epoch: leader?.stable.currentEpoch ?? 0,
    tickTime: world.setup.config.tickTime,
    rows: [...new Set([leader, other])].flatMap((server) => (server ? rowsOf(moment, server) : [])).sort(byClient),
  };
}

const byClient = ({ client: a }: SessionRow, { client: b }: SessionRow): number =>
  a.length - b.length || a.localeCompare(b);

function rowsOf(moment: SheetMoment<Service>, server: ServerContext): readonly SessionRow[] {
  const { world, before, chosen } = moment;
  const { tracked, since } = servingOf(server);
  const earlier = before && serverOf(processOf(before, server.self));
  const tracker = processOf(world, server.self);
  const learners = world.processes
    .flatMap((process) => serverOf(process) ?? [])
    .filter(({ role }) => role?.type === 'learner' && role.leader === server.self);
  const entries = [...new Map([...justExpired(moment, server), ...mapEntries(tracked)])];
  return entries.map(([session, entry]) => {
    const client = ownerOf(world, session);
    const id = world.setup.processes.find(({ name }) => name === client)?.id;
    const present = trackedIn(server, session);
    const previous = earlier && trackedIn(earlier, session);
    const timer = isRunning(tracker) ? tracker.timers[`session.${session}`] : undefined;
    const hearer = learners.find((learner) => servingOf(learner).touched.includes(session));
    const host = learners.find((learner) => linksOf(learner).some((link) => link.session === session)) ?? server;
    return {
      session,
      client,
      server: nameIn(world, server.self),
      heardAt: entry.heardAt,
      timeout: entry.timeout,
      expiresAt: entry.expiresAt,
      firesAt: timer ? timer.due / 1000 : entry.expiresAt,
      isLocal: entry.isLocal,
      state: present === undefined ? 'expired' : present.isClosing ? 'closing' : 'open',
      isInherited: entry.heardAt === since,
      heardBy: hearer ? nameIn(world, hearer.self) : null,
      fault: id === undefined ? null : faultOf(world, id, host.self),
      hasChanged: previous?.heardAt !== present?.heardAt || previous?.isClosing !== present?.isClosing,
      isChosen: id === chosen,
    };
  });
}

/** The tracker forgets a session milliseconds after its end. The sheet keeps it this long, or nobody would see why it has expired. */
const ticksAfterExpiry = 2;

function justExpired({ trace, step, world }: SheetMoment<Service>, server: ServerContext): readonly Entry[] {
  const since = Math.max(servingOf(server).since, world.now / 1000 - ticksAfterExpiry * server.config.tickTime);
  const from = lowerBound(trace.milestones, (reached) => reached.at / 1000 >= since);
  const to = lowerBound(trace.milestones, (reached) => reached.step > step);
  return toArray(trace.milestones, Math.min(from, to), to)
    .filter(({ milestone, process }) => milestone === 'sessionExpired' && process === server.self)
    .flatMap((reached): readonly Entry[] => {
      const session = String(reached.facts.session);
      const previous = at(trace.steps, reached.step - 1);
      const then = previous && serverOf(processOf(worldAfterStep(trace, previous), server.self));
      const entry = then && trackedIn(then, session);
      return entry && (entry.isLocal || server.role?.type === 'leader') ? [[session, entry]] : [];
    });
}

function faultOf(world: World<Service>, client: ProcessId, server: ProcessId): SessionRow['fault'] {
  const process = processOf(world, client);
  if (!isRunning(process)) return 'down';
  if (process.status === 'paused') return 'paused';
  if (clientOf(process)?.hosts.every((host) => !isRunning(processOf(world, host)))) return 'noServer';
  return isCut(world, client, server) ? 'cutOff' : null;
}
