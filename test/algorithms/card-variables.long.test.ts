import '../../src/cli/provide-texts';
import { expect, it } from 'vitest';
import { isRunning, nameIn } from '../../src/engine/kernel/world';
import { worldsOf } from '../../src/engine/messages/step-context';
import { packages } from '../../src/protocols/packages';
import { played, randomMoves } from '../scenarios/random-play';

const algorithms = {};
for (const each of packages) Object.assign(algorithms, (await each.parts.algorithms()).algorithms);

it.each([
  ...Object.keys(algorithms).flatMap((id) => (id.startsWith('zookeeper') ? [] : `protocol: ${id}`)),
  'servers: 3\nobservers: 1',
  'servers: 3\nconfig: {variant: paper}',
  'servers: 3\nclients: 2',
  'protocol: paxos\nservers: 3',
  ...['paxos', 'multi-paxos', 'fast-paxos'].map((id) => `protocol: ${id}\nproposers: 2\nacceptors: 4\nlearners: 1`),
  'protocol: three-phase-commit\nconfig: {variant: skeen}',
])('with %j, a running process always has four to six variables', (front) => {
  const { trace, entry } = [...randomMoves(front, 1, 6)].at(-1);
  const worlds = worldsOf(trace);
  const wrong = new Set();
  for (let step = 0; step < Math.min(1500, trace.steps.length); step++)
    for (const process of worlds(step).processes) {
      const variables = algorithms[entry.protocol.id].cardVariables(process, trace.setup);
      const values = Object.values(variables).map((value) => String(value?.id ?? value));
      const isCounted = values.length <= 6 && (values.length >= 4 || !isRunning(process));
      if (!isCounted || values.some((value) => /^$|undefined|null|NaN|object|-1/.test(value)))
        wrong.add(JSON.stringify(variables));
    }
  expect([...wrong]).toEqual([]);
});

const ofEachRole = [
  [
    'servers: 3\nobservers: 1',
    'S1',
    'acceptedEpoch 1, currentEpoch 1, lastProcessedZxid 1.1, currentVote S3, zabState BROADCAST, pendingTxns –',
    'myid 1, acceptedEpoch 1, currentEpoch 1, lastLoggedZxid 1.1',
  ],
  [
    'servers: 3\nobservers: 1',
    'S3',
    'acceptedEpoch 1, currentEpoch 1, lastProcessedZxid 1.1, lastProposed 1.1, lastCommitted 1.1, outstandingProposals –',
    'myid 3, acceptedEpoch 1, currentEpoch 1, lastLoggedZxid 1.1',
  ],
  [
    'servers: 3\nobservers: 1',
    'S4',
    'acceptedEpoch 1, currentEpoch 1, lastProcessedZxid 1.1, currentVote S3, zabState BROADCAST',
    'myid 4, acceptedEpoch 1, currentEpoch 1, lastLoggedZxid 1.1',
  ],
  [
    'servers: 1\nclients: 1',
    'C1',
    'sessionState SyncConnected, sessionId 0x100000000000000, negotiatedSessionTimeout 30000 ms, lastZxid 0.2, outgoingQueue –, pendingQueue –',
    '',
  ],
  [
    'protocol: two-phase-commit',
    'C',
    'state ended, tx T1, votes 3×YES, decision commit, acks P1 P2 P3, log commit end',
    'tx T1, log commit end',
  ],
  [
    'protocol: two-phase-commit',
    'P1',
    'state committed, tx T1, balance 80, lock –, log undo redo prepared commit',
    'tx T1, balance 80, log undo redo prepared commit',
  ],
  ['protocol: raft', 'S1', 'currentTerm 1, votedFor S1, log 1 1, commitIndex 2', 'currentTerm 1, votedFor S1, log 1 1'],
  [
    'protocol: raft',
    'S5',
    'currentTerm 1, votedFor S5, log 1 1, commitIndex 2, nextIndex S1:3 S2:3 S3:3 S4:3, matchIndex S1:2 S2:2 S3:2 S4:2',
    'currentTerm 1, votedFor S5, log 1 1',
  ],
  [
    'protocol: paxos',
    'P1',
    'status done, lastTried 1, prevVotes A3 A2, decree x, voters A1 A2, outcome x',
    'lastTried 1',
  ],
  ['protocol: paxos', 'A1', 'status ready, nextBal 1, prevBal 1, prevDec x', 'nextBal 1, prevBal 1, prevDec x'],
  ['protocol: paxos', 'L1', 'bal 1, decree x, voters A1 A3, outcome x', ''],
  [
    'protocol: multi-paxos',
    'S1',
    'minProposal 1, lastLogIndex 1, firstUnchosenIndex 2, acceptedProposal 1, acceptedValue v1, prepared true',
    'minProposal 1, lastLogIndex 1, firstUnchosenIndex 2, acceptedProposal 1, acceptedValue v1',
  ],
  ['protocol: fast-paxos', 'P1', 'status done, crnd 1, round 1, votes 4×x, learned x', 'reserved 2'],
  ['protocol: fast-paxos', 'A1', 'status ready, rnd 1, vrnd 1, vval x', 'rnd 1, vrnd 1, vval x'],
  ['protocol: fast-paxos', 'L1', 'status informed, round 1, votes 3×x, learned x', ''],
  ['protocol: paxos-commit', 'C', 'status decided, ballot 0, promises –, decision commit', 'ballot 0'],
  [
    'protocol: paxos-commit',
    'P1',
    'rmState committed, vote prepared, outcome commit, balance 80',
    'vote prepared, outcome commit, balance 80',
  ],
  [
    'protocol: paxos-commit',
    'A1',
    'status idle, mbal 0, bal 3×0, val 3×prepared, ballot 0, decision –',
    'mbal 0, bal 3×0, val 3×prepared, ballot 0',
  ],
  [
    'protocol: saga',
    'O',
    'order #1, items 1, status completed, calls –',
    'order #1, items 1, status completed, calls –',
  ],
  [
    'protocol: saga',
    'S',
    'available 4, order #1, amount 1, record applied',
    'available 4, order #1, amount 1, record applied',
  ],
  [
    'protocol: tcc',
    'S',
    'available 4, frozen 0, order #1, amount 1, record confirmed',
    'available 4, frozen 0, order #1, amount 1, record confirmed',
  ],
  ['protocol: outbox', 'O', 'order #1, items 1, status placed, outbox –', 'order #1, items 1, status placed, outbox –'],
];

it.each(ofEachRole)(
  'with %j, %s shows its memory after a write, and after a crash only its disk',
  (front, name, live, dead) => {
    const start = played(front);
    const written = `run settled\n${start.entry.story.write(start.trace.head.world, null)}\nrun settled\nrun 200ms`;
    const shown = [written, `${written}\ncrash ${name}`].map((commands) => {
      const { trace, entry } = played(front, commands);
      const process = trace.head.world.processes.find(({ id }) => nameIn(trace, id) === name);
      return Object.entries(algorithms[entry.protocol.id].cardVariables(process, trace.setup))
        .map(([key, value]) => `${key} ${value.id ? '–' : value}`)
        .join(', ');
    });
    expect(shown).toEqual([live, dead]);
  },
);
