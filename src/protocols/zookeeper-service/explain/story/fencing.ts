import type { Face, Past } from '../../../../engine/contract/story';
import type { ProcessId, RequestId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { arrivalIn } from '../../../../engine/kernel/run';
import { at, toArray } from '../../../../engine/kernel/vector';
import { nameIn, type World } from '../../../../engine/kernel/world';
import type { Answer, Call } from '../../model/calls';
import { readCommand } from '../../model/shell/commands';
import type { Service } from '../../model/state';
import { shortPath } from '../overview';
import { type Event, toldFact } from './event';
import type { Claim } from './kinds';
import { say } from './say';

// A store is a client that writes for the holders of a lock. Its multi first checks the znode of the writer.

type Milestones = Past<Service>['milestones'];

interface Asked {
  readonly target: ProcessId;
  readonly request: Service['request'];
  readonly step: number;
}

interface Fence {
  readonly writer: ProcessId;
  readonly values: Facts;
}

export const isStore = ({ setup }: World<Service>, id: ProcessId): boolean =>
  setup.config.clients.some((client) => client.id === id && client.role === 'store');

/** The znode that a multi checks before it writes. */
export function checkedBy(call: Call): string | null {
  const [first, ...rest] = call.type === 'multi' ? call.parts : [];
  return first?.type === 'check' && rest.some(({ type }) => type !== 'check') ? first.path : null;
}

/** Null unless a store checks a znode that another client has created. */
export function fenceIn(world: World<Service>, milestones: Milestones, { target, request, step }: Asked): Fence | null {
  const read = isStore(world, target) ? readCommand(request.words) : null;
  const path = read?.ok && read.value.type === 'call' ? checkedBy(read.value.call) : null;
  if (path === null) return null;
  const writer = toArray(milestones).findLast(
    (each) =>
      each.step < step &&
      each.milestone === 'replied' &&
      each.facts.value === path &&
      String(each.facts.call).startsWith('create'),
  )?.process;
  if (writer === undefined || writer === target) return null;
  return { writer, values: { writer: nameIn(world, writer), path: shortPath(path) } };
}

/** What a store asks for, or what its check has found. Null if the request fails for another reason. */
export function fenceClaim(event: Event, id: RequestId): Claim | null {
  const asked = at(event.world.requests, id);
  const fence = asked && fenceIn(event.world, event.past.milestones, asked);
  if (!fence) return null;
  const tell = (kind: string): Claim =>
    toldFact(
      event,
      kind === 'checks' ? 'fences' : 'fenced',
      { ...fence.values, kind },
      { chapter: 'calls', isKey: kind === 'refuses' },
    );
  if (asked.step === event.step.index) return asked.outcome === null ? tell('checks') : null;
  const reply = arrivalIn(event.step)?.message;
  const kind = reply?.type === 'REPLY' ? verdictOf(reply.answer) : null;
  return kind === null ? null : tell(kind);
}

/** The card of a store says whose write it checks, has taken or has refused. */
export function storeFace(id: ProcessId, world: World<Service>, milestones: Milestones): Partial<Face> {
  const asked = toArray(world.requests).findLast(({ target }) => target === id);
  const fence = asked && fenceIn(world, milestones, asked);
  if (!fence || asked.outcome?.type === 'lost') return {};
  const kind = asked.outcome === null ? 'checks' : verdictOf(asked.outcome.result.answer);
  if (kind === null) return {};
  const lines = ['stage.fence.long', 'stage.fence'].map((text) => [say(text, { ...fence.values, kind })]);
  return kind === 'refuses' ? { lines, look: 'blocked' } : { lines };
}

const verdictOf = (answer: Answer | null | undefined): 'accepts' | 'refuses' | null =>
  answer?.error === null ? 'accepts' : answer?.parts?.[0]?.error === 'NONODE' ? 'refuses' : null;
