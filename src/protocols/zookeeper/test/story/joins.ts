import type { Facts } from '../../../../engine/kernel/protocol';
import { nameIn } from '../../../../engine/kernel/world';
import {
  answering,
  isOpen,
  leadership,
  machine,
  named,
  phase,
  serves,
  suffices,
  type Truth,
  voters,
  type ZooKeeperWorld,
} from './truths';

type Name = Facts[string] | undefined;

/** The voters that are up and can exchange messages with a server. */
const inReach = (world: ZooKeeperWorld, name: Name) =>
  voters(world)
    .filter(({ status }) => status === 'up')
    .map(({ id }) => id)
    .filter((id) => isOpen(world, name, nameIn(world, id)) && isOpen(world, nameIn(world, id), name));

const isConnected = (world: ZooKeeperWorld, name: Name, learner: Name): boolean =>
  Object.values(leadership(world, name)?.learners ?? {}).some(({ sid }) => sid === named(world, learner)?.id);

/** A former leader can have a newer zxid and the same log, because its epoch begins with a zxid without a write. */
function isNewer(world: ZooKeeperWorld, name: Name, other: Name): boolean {
  const [epoch = 0, otherEpoch = 0] = [name, other].map((each) => named(world, each)?.disk.stable.currentEpoch);
  const [end, otherEnd] = [name, other].map((each) => machine(world, each)?.context.lastProcessed);
  return epoch > otherEpoch || (epoch === otherEpoch && Number(end) > Number(otherEnd));
}

/** What must be true as long as the page says that a server cannot join. */
export const lastingJoins: Readonly<Record<string, Truth>> = {
  'zookeeper.story.claim.join.starts': (world, { name }) =>
    machine(world, name) !== null && /^looking|discovery$/.test(phase(world, name)),
  'zookeeper.story.claim.join.cut': (world, { name, leader }) =>
    serves(world, leader) && !(isOpen(world, name, leader) && isOpen(world, leader, name)),
  'zookeeper.story.claim.join.few': (world, { name }) => !suffices(world, inReach(world, name)),
};

/** What must be true when the page begins to say so. */
export const firstJoins: Readonly<Record<string, Truth>> = {
  'zookeeper.story.claim.join.asks': (world, { name, leader }) =>
    phase(world, name).startsWith('looking') && serves(world, leader),
  'zookeeper.story.claim.join.unconfirmed': (world, { name, leader }) =>
    !suffices(
      world,
      answering(world, leader).filter((id) => inReach(world, name).includes(id)),
    ),
  'zookeeper.story.claim.join.slow': (world, { name }) =>
    world.links.some((row, i) => world.processes[i] === named(world, name) && row.some((link) => link.slowness > 1)),
  'zookeeper.story.claim.join.behind': (world, { learner }) => phase(world, learner).endsWith('synchronization'),
  'zookeeper.story.claim.join.behind.because': (world, { name, learner }) => !isConnected(world, name, learner),
  'zookeeper.story.claim.join.ahead': (world, { name, learner }) =>
    isNewer(world, learner, name) && !isConnected(world, name, learner),
  'zookeeper.story.claim.join.ahead.because': (world, { name }) => phase(world, name) === 'leading discovery',
};
