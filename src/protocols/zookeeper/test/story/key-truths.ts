import { worldAt } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn } from '../../../../engine/kernel/world';
import type { KeyTruth } from '../../../shared/test/key-sentences';
import type { ZooKeeper } from '../../model/state';
import { reachesMajority } from './reasons';
import {
  answering,
  isOpen,
  lastingTruths,
  leadership,
  machine,
  named,
  onDisks,
  phase,
  sendsSnapshot,
  serves,
  suffices,
  type Truth,
  votesFor,
  zxids,
} from './truths';

type Check = KeyTruth<ZooKeeper>;

/** A state must last as long as its sentence. An event must have happened when its sentence begins. */
const lasts =
  (truth: Truth): Check =>
  (past, values) =>
    truth(past.head.world, values);
const happened =
  (truth: Truth): Check =>
  (past, values, { step }) =>
    truth(worldAt(past, step), values);
const all =
  (...checks: Check[]): Check =>
  (...args) =>
    checks.every((check) => check(...args));

const namesIn = (world) => world.processes.map(({ id }) => nameIn(world, id));
const follows = (world, name, leader) => machine(world, name)?.context.role?.leader === named(world, leader).id;
const noneServes = lasts((world) => !namesIn(world).some((name) => serves(world, name)));
const isDown = lasts((world, { name }) => !isRunning(named(world, name)));
const isElected = lasts((world, { name }) => leadership(world, name) !== null && !serves(world, name));
const isPromised = lasts(lastingTruths['zookeeper.story.claim.promised']);
const hasNoMajority = lasts((world, { name }) => !suffices(world, answering(world, name)));
const dropsRequest: Check = ({ head }, _, { step }) =>
  toArray(head.world.requests).some(({ outcome }) => outcome?.type === 'lost' && outcome.step === step);
const isNeverCommitted: Check = ({ milestones }, { zxid, first = zxid }) =>
  !toArray(milestones).some(({ milestone, facts }) => milestone === 'committed' && facts.zxid === first);
const decides =
  (reason: string): Check =>
  ({ steps }, _, { step }) =>
    toArray(steps, step, step + 1)[0].effects.some((effect) => effect.facts?.reason === reason);
const stepsDown = all(
  decides('quorumLost'),
  lasts((world, { name }) => !serves(world, name)),
);

/** The votes for a server that the running ones have cast. */
const ballots = (world, name) =>
  world.processes
    .filter(isRunning)
    .flatMap(({ state: { context } }) => [context.election.initial, context.election.proposal])
    .filter(({ leader }) => leader === named(world, name).id);

function beats(world, name, loser, by = null) {
  const parts = { epoch: 'peerEpoch', zxid: 'zxid', id: 'leader' };
  return ballots(world, name).some((a) =>
    ballots(world, loser).some((b) => {
      const [first, part] = Object.entries(parts).find(([, each]) => a[each] !== b[each]);
      return a[part] > b[part] && first === (by ?? first);
    }),
  );
}

const votesForItself = happened(
  (world, { name }) => machine(world, name).context.election.proposal.leader === named(world, name).id,
);

const eachRejoining =
  (holds): Check =>
  ({ head: { world } }, { leader, hasLargerId }, { claim: { rejoining } }) =>
    serves(world, leader) &&
    rejoining.names.every((name) => holds(world, name, leader)) &&
    hasLargerId === rejoining.names.some((name) => named(world, name).id > named(world, leader).id);

const checks: Record<string, Check> = {
  'claim.start.new': noneServes,
  'claim.start.equal': noneServes,
  'claim.start.differ': noneServes,
  'claim.silent': decides('leaderSilent'),
  'claim.promised': isPromised,
  'claim.trial': lasts((world) => namesIn(world).some((name) => serves(world, name))),
  'line.asksWhoLeads': happened((world, { name }) => phase(world, name).startsWith('looking')),
  'line.willSurvive': all(
    isDown,
    lasts((world, { zxid }) => suffices(world, onDisks(world, zxid))),
  ),
  'line.diesWithClient': all(isDown, dropsRequest),
  'line.healsTooLate': happened((world, { leader }) => !suffices(world, answering(world, leader))),
  'line.stuck': all(
    hasNoMajority,
    isNeverCommitted,
    lasts((world, { name }) => serves(world, name)),
  ),
  'line.stepsDown': stepsDown,
  'line.stepsDownWithClient': all(stepsDown, dropsRequest),
  'line.notFollowed': decides('notFollowed'),
  'line.beats': all(
    happened((world, { name, loser, by }) => beats(world, name, loser, by)),
    lasts((world, { name }) => votesFor(world, name).length > 1),
  ),
  'line.beatsAtEpochStart': all(
    happened((world, { name, loser, zxid }) => beats(world, name, loser, 'zxid') && zxid.endsWith('.0')),
    lasts((world, { name }) => votesFor(world, name).length > 1),
  ),
  'line.largerId': lasts(
    (world, { name }) => world.setup.config.variant === 'paper' && votesFor(world, name).length > 1,
  ),
  'line.ownVote': all(
    votesForItself,
    lasts((world) =>
      world.processes
        .filter((server) => isRunning(server) && world.setup.config.voters.includes(server.id))
        .every(({ id, state }) => state.context.election.initial.leader === id),
    ),
  ),
  'line.silent': all(decides('leaderSilent'), votesForItself),
  'claim.late.best': lasts(lastingTruths['zookeeper.story.claim.late.best']),
  'line.slowVotes': lasts(lastingTruths['zookeeper.story.claim.best']),
  'line.countsLater': lasts((world, { name }) => suffices(world, votesFor(world, name))),
  'line.rejoin': eachRejoining(
    (world, name, leader) =>
      isOpen(world, name, leader) && (phase(world, name).startsWith('looking') || follows(world, name, leader)),
  ),
  'line.rejoined': eachRejoining(
    (world, name, leader) => follows(world, name, leader) && phase(world, name).includes('broadcast'),
  ),
  'line.enough': happened((world, { name }) => suffices(world, votesFor(world, name))),
  'line.won': isElected,
  'line.outOfReach': all(
    isElected,
    lasts((world, values) => !reachesMajority(world, values)),
  ),
  'line.lateVote': all(
    isElected,
    happened((world, { name, rival }) =>
      world.setup.config.variant === 'paper'
        ? named(world, rival).id > named(world, name).id
        : beats(world, rival, name),
    ),
  ),
  'line.oldLeaderIgnored': all(isPromised, hasNoMajority),
  'line.hasAll': lasts(
    (world, values) =>
      follows(world, values.learner, values.name) && lastingTruths['zookeeper.story.claim.sync.hasAll'](world, values),
  ),
  'line.snapshot': lasts((world, { name, learner }) => sendsSnapshot(world, name, learner)),
  'line.drops': all(
    isNeverCommitted,
    lasts((world, { name, zxid }) => !zxids(world, name).includes(zxid)),
  ),
  'line.notVotedOut': lasts(
    (world, { name, leader }) => follows(world, name, leader) && named(world, name).id > named(world, leader).id,
  ),
  'line.awaitsAcks': lasts(lastingTruths['zookeeper.story.claim.proposed']),
  'line.noMajority': hasNoMajority,
  'line.held': lasts((world, { name }) =>
    namesIn(world).every((other) => other === name || !isOpen(world, name, other)),
  ),
  'line.forwardsInVain': lasts((world, { leader }) => !serves(world, leader)),
};

export const keyTruths = Object.fromEntries(
  Object.entries(checks).map(([id, check]) => [`zookeeper.story.${id}`, check]),
);

const routineClaims =
  'noticed votes best enough counted joins sync.equal sync.hasAll sync.empty sync.snapshot follows proposed pending unheard several';
const routineReasons = `majority groups enoughLeft stillLeads cut heal.all heal.some heal.none heal.reach emptyDisk emptyLog logEnds
  logEndsBeforeEpoch epochStart
  noticed silent votes vote tie paper notCounted counted elected promised fetched orders serves follows observes regained
  sync.equal sync.hasAll sync.missing sync.snapshot sync.inSnapshot sync.epochStart
  proposes forwards proposed unheard several committed inEveryQuorum committedByGroups`;
/** These only explain a surprise that the key sentence names. */
const explanations = `cutOff left.quorumLost stranded disconnects misled sync.drop sync.dropped sync.newEpoch survives lost
  overturns notVotedOut notServing unknown dropsRequest`;

/** The texts that playing may leave out. A drop is left out only behind the line that tells it. */
export const routineIds = [
  ...`${routineClaims} sync.dropped`.split(' ').map((id) => `zookeeper.story.claim.${id}`),
  ...`${routineReasons} ${explanations}`.split(/\s+/).map((id) => `zookeeper.story.because.${id}`),
];
