import type { BeforeJoins } from '../../../../engine/contract/joining';
import type { MemberChanges, NewServer } from '../../../../engine/contract/member-changes';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { oncePer } from '../../../../engine/kernel/once-per';
import type { Trace } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { isRecord } from '../../../shared/fields';
import { leadOf } from '../../model/lead';
import { obstacleTo } from '../../model/member-changes';
import { everyone } from '../../model/members';
import type { Raft } from '../../model/state';
import { most } from '../dialect/setup-reader';
import { isUp, overviewOf } from './overview';
import { say } from './say';

type Fields = NewServer['fields'];

export const members: MemberChanges<Raft> = { newServer, isRemoved };

/** The last request about this server has removed it, and the cluster no longer counts it. */
export function isRemoved(world: World<Raft>, id: ProcessId): boolean {
  if (everyone(overviewOf(world).members).includes(id)) return false;
  const changes = toArray(world.requests).flatMap(({ request }) => (request.type === 'change' ? request.changes : []));
  return changes.findLast((change) => change.id === id)?.type === 'leave';
}

/** Whether a leader would begin a change of the members now. It makes one change at a time, and none during a handover. */
export function takesChange(world: World<Raft>): boolean {
  const { leader } = overviewOf(world);
  if (leader === null || !isUp(processOf(world, leader.id))) return false;
  return leadOf(leader.context).heir === null && obstacleTo(leader.context) === null;
}

/** The servers that start only by an act, and have not done so yet. */
export const waitingIn = ({ processes, setup }: World<Raft>): readonly ProcessId[] =>
  setup.processes.flatMap(({ id, waitsBeside }, i) =>
    waitsBeside !== undefined && processes[i]?.incarnation === 0 ? id : [],
  );

/**
 * How many servers vote, learn, or run without being members. A server that a request has removed is none of these, and neither is
 * a late one that is no member. A forced list is a fault, so the servers that it leaves out still count.
 */
export const memberCounts = oncePer((world: World<Raft>): Readonly<Record<string, number>> | null => {
  const { processes, config } = world.setup;
  const isLate = processes.some(({ waitsBeside }) => waitsBeside !== undefined);
  if (!isLate && !toArray(world.requests).some(({ request }) => request.type === 'change')) return null;
  const { members: now, voters } = overviewOf(world);
  const roles = processes.map(({ id, waitsBeside }) => {
    if (voters.includes(id)) return 'servers';
    if (now.learners.includes(id)) return 'learners';
    if (waitsBeside !== undefined || isRemoved(world, id)) return null;
    if (config.members.voters.includes(id)) return 'servers';
    return config.members.learners.includes(id) ? 'learners' : 'spares';
  });
  const count = (role: string): number => roles.filter((each) => each === role).length;
  const [servers, learners] = [count('servers'), Math.min(most.learners, count('learners'))];
  return servers === 0 ? null : { servers, learners, spares: count('spares') };
});

const laterIn = ({ later }: Fields): Fields => (isRecord(later) ? later : {});
const sparesIn = ({ setup }: World<Raft>): number => setup.processes.length - everyone(setup.config.members).length;

/** It comes last, so that all ids stay, and it stands on the side of the leader. */
function newServer(fields: Fields, world: World<Raft>): NewServer | null {
  const { leader } = overviewOf(world);
  const { processes, code } = world.setup;
  if (leader === null || code !== undefined || !takesChange(world)) return null;
  const asked = nameIn(world, leader.id);
  const called = (name: string) => ({ says: say('verb.addServer'), name, command: `${asked} add ${name}` });
  // The user has gone back to a moment before this server started.
  const [waiting] = waitingIn(world);
  if (waiting !== undefined) return { ...called(nameIn(world, waiting)), fields };
  const spares = sparesIn(world) + 1;
  if (spares > most.spares || processes.length >= most.servers) return null;
  const name = `S${processes.length + 1}`;
  const beside = processes.find(({ id }) => id === leader.id)?.waitsBeside ?? leader.id;
  const later = { ...laterIn(fields), [name]: nameIn(world, beside) };
  return { ...called(name), fields: { ...fields, spares: String(spares), later } };
}

/** Takes back what `newServer` has added for the servers that have not started in this run. Null if there are none. */
export function beforeJoins(fields: Fields, { head: { world } }: Trace<Raft>): BeforeJoins<Raft> | null {
  const waiting = waitingIn(world);
  const { processes } = world.setup;
  const gone = processes.slice(processes.findLastIndex(({ id }) => !waiting.includes(id)) + 1).map(({ name }) => name);
  if (gone.length === 0) return null;
  const { later: _later, spares: _spares, ...rest } = fields;
  const kept = Object.entries(laterIn(fields)).filter(([name]) => !gone.includes(name));
  const spares = sparesIn(world) - gone.length;
  return {
    fields: {
      ...rest,
      ...(spares > 0 && { spares: String(spares) }),
      ...(kept.length > 0 && { later: Object.fromEntries(kept) }),
    },
    request: (same) => same,
  };
}
