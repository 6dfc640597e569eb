import { mapGet } from '../../../../engine/kernel/persistent-map';
import type { Facts } from '../../../../engine/kernel/protocol';
import { toArray } from '../../../../engine/kernel/vector';
import type { Numbered } from '../../model/commands';
import { contextOf, type RaftWorld } from './observed';
import { inWorld, type Truth } from './truths';

const idOf = ({ client }: Facts): number => Number(String(client).slice(1));

const sessionAt = (world: RaftWorld, values: Facts) =>
  mapGet(contextOf(world, values.name)?.machine.sessions.open ?? null, String(idOf(values)));

/** The attempts of a client to get a command executed. */
const attempts = (world: RaftWorld, values: Facts) =>
  toArray(world.requests).filter(({ request: each }) => {
    const request = each as Numbered;
    return each.type === 'numbered' && request.client === idOf(values) && request.number === values.number;
  });

/** Whether a server has refused a command, or has refused one since. */
const isRefused = inWorld((world, values) =>
  attempts(world, values).some(
    ({ outcome }) => outcome?.type === 'answered' && outcome.result.error === 'SESSIONEXPIRED',
  ),
);

/** What must be true about sessions when the page begins to say it. */
export const sessionTruths: Readonly<Record<string, Truth>> = {
  'raft.story.claim.session': inWorld((world, values) =>
    world.setup.processes.some(({ name }) => (contextOf(world, name)?.machine.sessions.opened ?? 0) >= idOf(values)),
  ),
  'raft.story.claim.repeats': inWorld(
    (world, values) =>
      attempts(world, values).length > 1 && (sessionAt(world, values)?.number ?? 0) >= Number(values.number),
  ),
  'raft.story.claim.expired': isRefused,
  'raft.story.because.expired.session': inWorld((world, values) => sessionAt(world, values) === undefined),
  'raft.story.because.expired.answer': inWorld(
    (world, values) => (sessionAt(world, values)?.number ?? 0) > Number(values.number),
  ),
  'raft.story.because.numbered': ({ past }, { isWeak }) =>
    isWeak === true || !past.setup.rulesOff.includes('remembers-answers'),
  'raft.story.because.session': ({ past }, { isWeak }) =>
    isWeak === true || !past.setup.rulesOff.includes('remembers-answers'),
  'raft.story.because.again': inWorld((world, values) => {
    const before = attempts(world, values).slice(0, -1);
    return before.length > 0 && before.every(({ outcome }) => outcome?.type !== 'answered');
  }),
};
