import type { ProcessId } from '../../../../../engine/kernel/ids';
import { at } from '../../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../../ui/panels/sheet';
import { contextOf, leaderKnownTo, leaderOf, placeOf, type Server, stableOf } from '../../../explain/ensemble';
import { isOpen } from '../../../explain/story/overview';
import { quorumSize } from '../../../model/quorum-verifier';
import type { ZooKeeper } from '../../../model/state';
import { commitsProposal } from '../../../model/written';
import { counterOf, shortZxid } from '../../../model/zxid';
import { type Caller, type Clients, decisionsOf, type Wire } from './clients';
import { type Mode, type Processors, processorsOf } from './processors';
import { type UnderWay, underWay } from './under-way';

export interface Requests {
  readonly heading: 'majority' | 'observer' | 'standalone' | 'read-only' | 'notServing' | 'plain';
  /** The leader, or a server with a single chain. */
  readonly main: ShownServer | null;
  /** The learner that the sheet follows, then one with the other role. */
  readonly learners: readonly ShownServer[];
  readonly acks: Acks | null;
  readonly caller: Caller | null;
}

export interface ShownServer {
  readonly id: ProcessId;
  readonly name: string;
  readonly epoch: number;
  readonly status: 'up' | 'paused' | 'down';
  /** Null unless it serves in the role in which the sheet shows it. */
  readonly processors: Processors | null;
  /** Between a learner and its leader. */
  readonly wires: readonly Wire[];
}

/** The ACKs of the proposal that the last step has committed, or else of the oldest open one. */
export interface Acks {
  readonly zxid: string | null;
  readonly from: readonly string[];
  /** Null unless a plain majority decides. */
  readonly need: number | null;
  readonly isCommitted: boolean;
  readonly isNew: boolean;
}

type Moment = SheetMoment<ZooKeeper>;

/** The processors of the chosen server, or else of the caller's, and those of the leader that this server knows. */
export function requestsAt(moment: Moment, clients: Clients): Requests {
  const { world, chosen } = moment;
  const { caller } = clients;
  const find = (id: ProcessId | null | undefined): Server | undefined =>
    id == null ? undefined : processOf(world, id);
  const focus = find(chosen) ?? find(caller?.server) ?? find(leaderOf(world)) ?? world.processes[0];
  const mode = modeOf(focus, clients);
  const isSingle = mode === 'standalone' || mode === 'read-only' || world.processes.length === 1;
  const leader = isSingle ? focus : find(leaderKnownTo(focus) ?? leaderOf(world) ?? pausedLeader(world));
  const shown = leader && shownServer(moment, leader, clients);
  // A learner can still follow a server that has another role by now.
  const main =
    shown && !isSingle && shown.processors?.mode !== 'leader' ? { ...shown, processors: null } : (shown ?? null);
  const candidates = isSingle ? [] : learnersOf(world, leader, [focus, find(caller?.server)], clients);
  const learners = candidates.map((server) => shownServer(moment, server, clients));
  const acks = main?.processors?.mode === 'leader' ? acksOf(moment, main.id) : null;
  return { heading: headingOf({ main, learners, acks }, world), main, learners, acks, caller };
}

const pausedLeader = ({ processes }: World<ZooKeeper>): ProcessId | undefined =>
  processes.find((server) => leaderKnownTo(server) === server.id)?.id;

function modeOf(server: Server | undefined, { singleMode }: Clients): Mode | null {
  const context = contextOf(server);
  if (context === null) return null;
  const role = context.role?.type === 'leader' ? 'leader' : context.isObserver ? 'observer' : 'follower';
  return singleMode(context) ?? (placeOf(server)?.phase === 'broadcast' ? role : null);
}

function learnersOf(
  { processes }: World<ZooKeeper>,
  leader: Server | undefined,
  wanted: readonly (Server | undefined)[],
  clients: Clients,
): readonly Server[] {
  const mode = (server: Server): Mode | null => modeOf(server, clients);
  const others = processes.filter(
    (server) => server !== leader && (mode(server) === null || leaderKnownTo(server) === leader?.id),
  );
  const roles = ['follower', 'observer'].flatMap((role) => others.find((server) => mode(server) === role) ?? []);
  const first = wanted.find((server) => server && others.includes(server)) ?? roles[0] ?? others[0];
  return first === undefined ? [] : [first, ...roles.filter((server) => mode(server) !== mode(first))].slice(0, 2);
}

function shownServer(moment: Moment, server: Server, clients: Clients): ShownServer {
  const { id, status } = server;
  const context = contextOf(server);
  const mode = modeOf(server, clients);
  const earlier = moment.before === null ? undefined : processOf(moment.before, id);
  // What a server gets while it catches up does not pass its processors.
  const before = modeOf(earlier, clients) === mode ? contextOf(earlier) : null;
  return {
    id,
    name: nameIn(moment.world, id),
    epoch: stableOf(server).currentEpoch,
    status: status === 'dead' ? 'down' : status,
    processors: context && mode && processorsOf(context, before ?? context, { ...clients.callsAt(context), mode }),
    wires: mode === 'follower' || mode === 'observer' ? wiresOf(moment, server, packets[mode]) : [],
  };
}

const packets = { follower: ['REQUEST', 'PROPOSAL', 'ACK', 'COMMIT'], observer: ['REQUEST', 'INFORM'] } as const;

function wiresOf({ world, trace, step }: Moment, server: Server, types: readonly Wire['type'][]): readonly Wire[] {
  const role = contextOf(server)?.role;
  if (role?.type !== 'learner') return [];
  const travelling = underWay(world);
  const occurrence = at(trace.steps, step)?.occurrence;
  const event = occurrence?.type === 'event' ? occurrence.event : null;
  return types.map((type) => {
    // An ACK with the counter 0 is that of NEWLEADER.
    const fits = ({ connection, message }: Pick<UnderWay<ZooKeeper>, 'connection' | 'message'>): boolean =>
      connection === role.connection && message.type === type && (type !== 'ACK' || counterOf(message.zxid) !== 0);
    const isUp = type === 'REQUEST' || type === 'ACK';
    return {
      type,
      isCut: !(isUp ? isOpen(world, server.id, role.leader) : isOpen(world, role.leader, server.id)),
      hasDelivered: event?.kind === 'message' && fits(event),
      messages: travelling.filter(fits).map(({ message: { zxid } }) => ({
        key: `${type === 'COMMIT' ? role.leader : server.id} ${zxid}`,
        text: type === 'REQUEST' ? '' : shortZxid(zxid),
      })),
    };
  });
}

function acksOf(moment: Moment, leader: ProcessId): Acks | null {
  const { world } = moment;
  const context = contextOf(processOf(world, leader));
  if (context?.role?.type !== 'leader') return null;
  const { config, rulesOff, role } = context;
  const [open] = role.outstanding;
  const committed = decisionsOf(moment, leader, ['commit-quorum']).at(-1);
  const zxid = committed ? String(committed.zxid) : open ? shortZxid(open.txn.zxid) : null;
  const acks: readonly unknown[] = [committed?.acks ?? open?.acks].flat();
  const isChanged = rulesOff.includes('majority-commits') || world.setup.code?.rule === commitsProposal.name;
  return {
    zxid,
    // A follower that a reconfiguration has removed still sends ACKs, which do not count.
    from: acks
      .filter((id) => committed || config.voters.some((voter) => voter === id))
      .map((id) => nameIn(world, Number(id))),
    need: isChanged || config.groups !== null || config.joint ? null : quorumSize(config),
    isCommitted: committed !== undefined,
    isNew: committed !== undefined || decisionsOf(moment, leader, ['ack-counted']).some((facts) => facts.zxid === zxid),
  };
}

function headingOf(
  { main, learners, acks }: Pick<Requests, 'main' | 'learners' | 'acks'>,
  { setup: { rulesOff } }: World<ZooKeeper>,
): Requests['heading'] {
  const mode = main?.processors?.mode;
  if (mode === undefined) return 'notServing';
  if (mode === 'read-only') return mode;
  if (learners[0]?.processors?.mode === 'observer') return 'observer';
  if (rulesOff.includes('log-before-ack') || rulesOff.includes('commit-before-apply')) return 'plain';
  if (mode === 'standalone') return mode;
  return acks?.need == null ? 'plain' : 'majority';
}
