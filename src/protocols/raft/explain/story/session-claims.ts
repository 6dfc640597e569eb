import type { ProcessId } from '../../../../engine/kernel/ids';
import { mapGet } from '../../../../engine/kernel/persistent-map';
import type { Effect, Facts } from '../../../../engine/kernel/protocol';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import { about } from '../../../shared/story';
import { type Command, type Numbered, writeIn } from '../../model/commands';
import type { Raft, RaftRequest } from '../../model/state';
import { clientName } from '../../model/state-machine';
import { contextOf } from '../cluster';
import { entryName, shortened } from './entry-name';
import { type Event, unlessOff } from './event';
import type { Claim } from './kinds';
import { claimOf, fact, say } from './say';

/** What a server has under the key that a command writes, such as `x = 2`. `none` if that does not fit into a reason. */
export function dataAfter(world: World<Raft>, id: ProcessId, command: Command | RaftRequest | undefined): string {
  const key = writeIn(command)?.key ?? '';
  const value = mapGet(contextOf(processOf(world, id))?.machine.data ?? null, key);
  const text = `${key}\u00a0=\u00a0${value}`;
  return value === undefined || shortened(text) !== text ? 'none' : text;
}

/** What a committed entry means for a client with a session. Null if the page tells it like any other write. */
export function sessionClaim(
  { step, world, actor }: Event,
  index: number,
  command: Command | RaftRequest | undefined,
): Claim | null {
  const more = { about: about(actor) };
  if (command?.type === 'session') {
    const client = clientName(contextOf(processOf(world, actor))?.machine.sessions.opened ?? 0);
    return claimOf('session', null, { client }, { ...more, because: unlessOff(world, 'session') });
  }
  const ruling = step.effects.map(rulingOf).find((each) => each?.facts.index === index);
  if (command?.type !== 'numbered' || !ruling || ruling.rule === 'command-executed') return null;
  const values = { name: nameIn(world, actor), client: clientName(command.client), number: command.number };
  return ruling.rule === 'answer-repeated'
    ? claimOf(
        'repeats',
        actor,
        { ...values, ...entryName(command, 0), index, term: null },
        {
          ...{ ...more, because: fact('because.repeats', { ...values, data: dataAfter(world, actor, command) }) },
        },
      )
    : claimOf('expired', actor, values, {
        ...{ ...more, because: say(`because.expired.${lossOf(world, actor, command)}`, values) },
      });
}

/** How a server has decided about a numbered command. */
export const rulingOf = (effect: Effect<Raft>): { readonly rule: string; readonly facts: Facts } | null =>
  effect.type === 'because' && effect.facts.client !== undefined ? effect : null;

/** Whether a server has lost the whole session of a client, or only an old answer. */
export const lossOf = (world: World<Raft>, id: ProcessId, { client }: Numbered): 'session' | 'answer' =>
  mapGet(contextOf(processOf(world, id))?.machine.sessions.open ?? null, String(client)) === undefined
    ? 'session'
    : 'answer';

/** Why a client numbers its command, or why it sends one again. */
export function whyNumbered({ requests, setup }: World<Raft>, { client, number }: Numbered) {
  const tries = toArray(requests).filter(
    ({ request }) => request.type === 'numbered' && request.client === client && request.number === number,
  );
  const isUnanswered = tries.length > 1 && tries.every(({ outcome }) => outcome?.type !== 'answered');
  const values = { client: clientName(client), number };
  return isUnanswered ? unusual(fact('because.again', values)) : unlessOff({ setup }, 'numbered', values);
}
