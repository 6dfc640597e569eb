import type { ProcessId } from '../../../../engine/kernel/ids';
import { mapGet } from '../../../../engine/kernel/persistent-map';
import type { Facts } from '../../../../engine/kernel/protocol';
import { worldAt } from '../../../../engine/kernel/run';
import { at, slice } from '../../../../engine/kernel/vector';
import { type Process, processOf, type World } from '../../../../engine/kernel/world';
import { about } from '../../../shared/story';
import { findNode } from '../../../zookeeper/model/data/data-tree';
import { shortZxid } from '../../../zookeeper/model/zxid';
import { hasEnded } from '../../model/client/state';
import { linkAt, servingOf } from '../../model/server/turn';
import { clientOf, clientsIn, serverOf } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { areLinked, isServed, type Milestone, shortPath } from '../overview';
import { type Event, lastBefore, told, toldFact } from './event';
import type { Claim } from './kinds';
import { recipeIn, type Shown, say } from './say';

// When several clients do the same for the same reason, one sentence tells them all.

/** The clients that one write wakes, if all of them run the same recipe. */
interface Crowd {
  /** The step at which the story tells it. */
  readonly step: number;
  readonly server: ProcessId;
  readonly members: readonly ProcessId[];
  readonly isHerd: boolean;
}

/** The events of one write are among this many of the newest milestones. */
const longestWave = 400;

const crowds = new WeakMap<Milestone, Crowd | null>();

/** The crowd of an event that a server sends or a client hears. */
function crowdOf({ past, step, world }: Event, { event, zxid }: Facts): Crowd | null {
  const recent = [...slice(past.milestones, Math.max(0, past.milestones.length - longestWave))];
  const wave = recent.filter(({ facts }) => zxid !== '-' && facts.zxid === zxid && facts.event === event);
  // A step in which the leader deletes a node on its own has a sentence already.
  const taken = recent.filter(({ milestone }) => milestone === 'sessionClosed' || milestone === 'znodeReaped');
  const first = wave.find((each) => taken.every((other) => other.step !== each.step));
  const sent = wave.filter((each) => each.milestone === 'watchFired' && each.step <= (first?.step ?? -1));
  if (first === undefined) return null;
  if (!crowds.has(first)) {
    const then = first.step === step.index ? world : worldAt(past, first.step);
    const crowd = gather(then, sent, at(past.steps, sent[0]?.step ?? first.step)?.effects ?? []);
    crowds.set(first, crowd && { ...crowd, step: first.step });
  }
  return crowds.get(first) ?? null;
}

function gather(
  world: World<Service>,
  sent: readonly Milestone[],
  effects: Event['step']['effects'],
): Omit<Crowd, 'step'> | null {
  const [first] = sent;
  if (first === undefined || sent.some(({ facts }) => facts.path !== first.facts.path)) return null;
  const [message] = effects.flatMap((each) =>
    each.type === 'send' && each.message.type === 'EVENT' && shortZxid(each.message.zxid) === first.facts.zxid
      ? each.message
      : [],
  );
  if (message === undefined) return null;
  const path = String(first.facts.path);
  const watchers = sent.map(({ facts }) => facts.client as ProcessId);
  for (const server of world.processes.flatMap((each) => serverOf(each) ?? [])) {
    const table = servingOf(server).watches[first.facts.event === 'NodeChildrenChanged' ? 'children' : 'data'];
    const watches = server.lastProcessed < message.zxid ? (mapGet(table, path) ?? []) : [];
    // On a server that is further behind, another write can use these watches up.
    const isNext = server.lastProcessed === message.zxid - 1 && areLinked(world, server.self, first.process);
    if (watches.length > 0 && !isNext) return null;
    watchers.push(...watches.flatMap(({ link }) => linkAt(server, link)?.stream?.client ?? []));
  }
  // An event does not wake a client that is dead, paused or cut off.
  const members = watchers.filter((id) => isServed(world, processOf(world, id)));
  const processes = members.map((id) => processOf(world, id));
  const [recipe, ...others] = processes.map((each) => runningRecipe(world, each));
  if (!recipe || others.length === 0 || others.some((each) => each !== recipe)) return null;
  const tree = serverOf(processOf(world, first.process))?.tree;
  const isFree = tree !== undefined && findNode(tree, `${path}/lock`) === null;
  const waiters = clientsIn(world).filter(
    (each) => runningRecipe(world, each) === 'herd_lock' && clientOf(each)?.program?.shows?.key === 'waits',
  );
  const areAll = waiters.length === members.length && waiters.every(({ id }) => members.includes(id));
  return { server: first.process, members, isHerd: isFree && areAll };
}

/** The built-in recipe that a client runs now. */
function runningRecipe(world: World<Service>, process: Process<Service> | undefined): string | null {
  const program = clientOf(process)?.program;
  const recipe = program && program.waitsFor !== 'end' ? recipeIn(world, program.name) : 'own';
  return recipe === 'own' ? null : recipe;
}

/** Tells all events of a write once, while they are on their way. */
export function waveClaim(event: Event, facts: Facts): Claim | null {
  const crowd = crowdOf(event, facts);
  if (crowd?.step !== event.step.index) return null;
  const { server, members, isHerd } = crowd;
  const values = { count: members.length, path: shortPath(String(facts.path)) };
  return toldFact(event, isHerd ? 'herd' : 'wave', values, { about: about(server, ...members), isKey: isHerd });
}

/** Whether `waveClaim` has told this event of the actor. */
export const isInWave = (event: Event, facts: Facts): boolean =>
  crowdOf(event, facts)?.members.includes(event.actor) ?? false;

/** The actor has lost the race for a herd lock. The last loser speaks for all. */
export function inVainClaim(event: Event): Claim | null {
  const { world, actor, past } = event;
  const woken = lastBefore(event, (each) => each.process === actor && each.milestone === 'notified');
  const crowd = woken === undefined ? null : crowdOf(event, woken.facts);
  if (!crowd?.isHerd || !crowd.members.includes(actor)) return told(event, 'inVain', {}, { isKey: true });
  const since = [...slice(past.milestones, Math.max(0, past.milestones.length - longestWave))].filter(
    ({ step }) => step > crowd.step,
  );
  const lost = crowd.members.filter((id) =>
    since.some(({ process, facts }) => process === id && facts.by === 'recipe' && facts.error === 'NODEEXISTS'),
  );
  const racing = crowd.members.filter((id) => !lost.includes(id) && isServed(world, processOf(world, id)));
  // One of them is the winner.
  if (racing.length > 1) return null;
  if (lost.length === 1) return told(event, 'inVain', {}, { isKey: true });
  const values = { count: lost.length, total: crowd.members.length };
  return told(event, 'allInVain', values, { about: about(...lost), isKey: true });
}

/** Whether the actor and others join the line of a held lock at once. It is enough to tell whom each waits for. */
export function linesUpWithOthers({ world, actor }: Event): boolean {
  const lockers = clientsIn(world).filter((each) => runningRecipe(world, each) === 'lock');
  const joining = lockers.filter((each) => !clientOf(each)?.program?.holds && !clientOf(each)?.program?.shows);
  const isHeld = lockers.some((each) => clientOf(each)?.program?.holds);
  return isHeld && joining.length > 1 && joining.some(({ id }) => id === actor);
}

/** What all clients of a recipe come to show alike. */
const sharedKeys = ['reads', 'sees', 'counts', 'passed', 'waits'];

/** Of the clients that come to show the same, only the first and the last one get a sentence. */
export function withPeers(event: Event, { key, value }: Shown, own: Claim): Claim | null {
  const { world, actor } = event;
  const self = clientOf(processOf(world, actor));
  const program = self?.program;
  if (!program || !sharedKeys.includes(key) || recipeIn(world, program.name) === 'own') return own;
  if (key === 'waits' && program.name !== 'herd-lock') return own;
  const peers = clientsIn(world).filter((each) => {
    const client = clientOf(each);
    if (client === null || hasEnded(client) || !isServed(world, each)) return false;
    const { name, variables, holds } = client.program ?? {};
    const isSame = name === program.name && variables?.path === program.variables.path;
    return isSame && !holds && client.options.chroot === self.options.chroot;
  });
  const alike = peers.filter((each) => {
    const shows = clientOf(each)?.program?.shows;
    return shows?.key === key && shows.value === program.shows?.value;
  });
  if (alike.length < 2) return own;
  if (alike.length < peers.length) return null;
  const values = { key, value, count: alike.length };
  const because = key === 'reads' ? say('because.allRead') : key === 'counts' ? say('because.allCount') : own.because;
  return {
    ...told(event, 'alike', values, { about: about(...alike.map(({ id }) => id)) }),
    because: key === 'passed' ? say('because.allPassed') : because,
  };
}

/** The clients that have started the same recipe as the actor with no step in between, in their order. */
export function startedTogether({ past, step, world }: Event, words: readonly string[]): readonly ProcessId[] {
  const found: ProcessId[] = [];
  for (let index: number = step.index; ; index--) {
    const { occurrence, at: time = 0 } = at(past.steps, index) ?? {};
    const act = occurrence?.type === 'act' ? occurrence.act : null;
    if (act?.type !== 'request' || step.at - time > found.length || found.includes(act.process)) return found;
    const process = processOf(world, act.process);
    const runs = process?.status === 'up' && clientOf(process)?.program?.name === words[1];
    if (!runs || act.request.words.join() !== words.join()) return found;
    found.unshift(act.process);
  }
}
