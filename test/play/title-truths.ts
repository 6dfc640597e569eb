import type { Facts } from '../../src/engine/kernel/protocol';
import { actorOf, worldAt } from '../../src/engine/kernel/run';
import { last, toArray } from '../../src/engine/kernel/vector';
import { nameIn } from '../../src/engine/kernel/world';
import type { AnyTrace } from '../../src/engine/runs/any-trace';
import { reachesMajority, sharedTruths } from './shared-truths';

// These checks read the states and disks of the processes, and nothing of a story.

type Truth = (past: AnyTrace, values: Facts) => boolean;

const stableOf = (process) => process.state?.context.stable ?? process.disk.stable;
const eraOf = ({ state: { context } }) => context.role?.epoch ?? context.stable.term ?? context.lead.ballot;

/** The newest leader that serves and reaches a majority. */
export const workingLeader = (past: AnyTrace) =>
  past.head.world.processes
    .filter(
      ({ id, state }) =>
        reachesMajority(past, nameIn(past, id)) &&
        (state.context.role?.serves ?? ['leader', 'leading'].includes(state.value)),
    )
    .toSorted((a, b) => eraOf(b) - eraOf(a))[0];

/** The buttons never write the same twice. ZooKeeper can have a write in its log or in a snapshot. */
function hasLastWrite(past: AnyTrace, process): boolean {
  const { path, value } = last(past.head.world.requests).request;
  return JSON.stringify(stableOf(process)).includes(path === undefined ? `"value":"${value}"` : `"${path}`);
}

/** The values that enough disks have had in one ballot. */
function chosenValues(past: AnyTrace): readonly string[] {
  const { acceptors } = past.setup.config;
  const votes = toArray(past.steps)
    .filter((step) => acceptors.includes(actorOf(step)) && step.occurrence.event?.kind === 'synced')
    .map((step) => ({ id: actorOf(step), ...step.occurrence.event.stable.accepted }));
  const votersOf = ({ ballot, value }) =>
    new Set(votes.filter((each) => each.ballot === ballot && each.value === value).map(({ id }) => id));
  return votes
    .filter((vote) => vote.value !== undefined && votersOf(vote).size > acceptors.length / 2)
    .map(({ value }) => value);
}

const isTransferIn: Truth = (past, { state }) => {
  const { processes, requests } = past.head.world;
  const { outcome, step } = last(requests);
  const typesIn = (stables) =>
    stables.flatMap(({ log }) => log.filter(({ tx }) => tx === requests.length).map(({ type }) => type));
  const [known, saved] = [typesIn(processes.map(stableOf)), typesIn(processes.map(({ disk }) => disk.stable))];
  if (state === 'commit') return known.includes('commit') && !saved.includes('abort');
  if (state === 'open') return !saved.includes('commit') && !saved.includes('abort') && outcome?.type !== 'answered';
  if (state !== 'abort') return known.length === 0 && (outcome?.type ?? 'queued') === state;
  // An abort need not leave a record.
  const hasAborted = ({ index }) => worldAt(past, index).processes.some((each) => /abort/.test(each.state?.value));
  return !saved.includes('commit') && (known.includes('abort') || toArray(past.steps, step).some(hasAborted));
};

/** The sentences with which a title can say how the run stands. */
export const outcomeTruths: Readonly<Record<string, Truth>> = {
  'export.report.title.leads': (past, { name, epoch, term }) => {
    const leader = workingLeader(past);
    return (
      leader !== undefined &&
      nameIn(past, leader.id) === name &&
      [epoch, term].every((era) => ['none', eraOf(leader)].includes(era))
    );
  },
  'export.report.title.write': (past, { fate }) => {
    const holders = past.head.world.processes.filter((each) => hasLastWrite(past, each));
    if (fate === 'lost') return holders.length === 0;
    return holders.includes(workingLeader(past)) ? fate === 'committed' && holders.length > 1 : fate === 'missing';
  },
  'paxos.story.outcome.none': (past) => chosenValues(past).length === 0,
  'paxos.story.outcome.chosen': (past, { value }) => chosenValues(past).includes(value),
  'paxos.story.outcome.transfer': ({ head: { world } }, { state }) =>
    world.processes.every((each) => [null, state].includes(stableOf(each).outcome)),
  'atomic-commit.story.outcome': isTransferIn,
  'sagas.story.outcome': ({ head: { world } }, { order, status }) => {
    const { orders, calls } = world.processes[0].disk.stable;
    const isOpen = calls.some(({ call }) => call.order === order);
    return (
      orders.length === order &&
      last(orders).status === status &&
      (status === 'placed' || isOpen === status.endsWith('ing'))
    );
  },
  'sagas.story.waits': ({ head: { world } }, { order }) =>
    world.processes[0].status !== 'up' && world.processes[0].disk.stable.calls.some(({ call }) => call.order === order),
  ...Object.fromEntries(
    ['story.waits', 'story.replaced', 'story.minority', 'story.leaderless'].map((id) => [id, sharedTruths[id]]),
  ),
};
