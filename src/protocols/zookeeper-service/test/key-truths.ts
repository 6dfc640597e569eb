import { toArray } from '../../../engine/kernel/vector';
import { isRunning, nameIn } from '../../../engine/kernel/world';
import type { KeyTruth } from '../../shared/test/key-sentences';
import * as servers from '../../zookeeper/test/story/key-truths';
import { named } from '../../zookeeper/test/story/truths';
import { serves } from '../explain/overview';
import { ensemblePast } from '../explain/story/ensemble-past';
import { clientOf } from '../model/servers-only';
import type { Service } from '../model/state';

const isOn: KeyTruth<Service> = ({ head: { world } }, { name, server }) => {
  const client = clientOf(named(world, name));
  return client.state === 'SyncConnected' && nameIn(world, client.server) === server;
};

const checks: Record<string, KeyTruth<Service>> = {
  'claim.serverDies': ({ head }, { name }) => !isRunning(named(head.world, name)),
  'claim.leaderLost': ({ head }, { name }) => !serves(named(head.world, name)),
  'claim.connected.new': isOn,
  'claim.connected.again': isOn,
  'claim.act.request': ({ head: { world } }, { name }, { step }) =>
    toArray(world.requests).some((each) => each.step === step && nameIn(world, each.target) === name),
  'line.sessionWrite': (past, ...more) =>
    servers.keyTruths['zookeeper.story.line.awaitsAcks'](ensemblePast(past), ...more),
  'line.joining': ({ head }, { name }) => isRunning(named(head.world, name)),
  'line.keepsSession'({ head, milestones }, { name }) {
    const { state, session } = clientOf(named(head.world, name));
    const hasEnded = toArray(milestones).some(
      ({ milestone, facts }) => milestone === 'sessionClosed' && facts.session === session,
    );
    return state === 'Disconnected' && session !== null && !hasEnded;
  },
};

export const keyTruths = Object.fromEntries([
  ...Object.entries(servers.keyTruths).map(([id, check]) => [
    id,
    (past, ...more) => check(ensemblePast(past), ...more),
  ]),
  ...Object.entries(checks).map(([id, check]) => [`zookeeper.service.${id}`, check]),
]);

const covered = ['leaderLost', 'disconnected', 'connected.new', 'connected.again'];
const reasons =
  `serverDies quorumLost serving rejoins clientStarts clientJoins connected.all calls created direct directRefused unknown
  dies clientDies silent sessionClosed recipe shows.waits holds released sessionWrite`.split(/\s+/);

/** The texts that playing may leave out. */
export const routineIds = [
  ...servers.routineIds,
  ...covered.map((id) => `zookeeper.service.claim.${id}`),
  ...[...covered, ...reasons].map((id) => `zookeeper.service.because.${id}`),
];
