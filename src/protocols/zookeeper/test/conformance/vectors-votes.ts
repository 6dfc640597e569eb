import { processId } from '../../../../engine/kernel/ids';
import { isBetter, supporters } from '../../model/election/vote';
import type { ServerState, Vote } from '../../model/messages';
import { isQuorum } from '../../model/quorum-verifier';
import type { Ballot } from '../../model/state';
import { type Zxid, zxidOf } from '../../model/zxid';
import { ensembleOf, kill, type Run, settle, start, startTogether, wait } from './ensemble';
import { boot, configOf, contextOf, type Driven, notify, ring, roleOf, stableOf } from './machine-driver';
import { leaderOf, statesOf } from './observation';
import type { RecordedConfig } from './recording';
import { outside, type Row } from './report';
import { eventsOf } from './timeline';
import { vector } from './vectors';

const three = configOf({ servers: [0, 1, 2] });
const five = configOf({ servers: [0, 1, 2, 3, 4] });

const vote = (leader: number, zxid: number, peerEpoch: number): Vote => ({
  ...{ leader: processId(leader), zxid: zxid as Zxid, peerEpoch, electionEpoch: 1 },
});

interface BallotOf {
  readonly zxid: readonly [epoch: number, counter: number];
  readonly round: number;
  readonly epoch: number;
  readonly state: ServerState;
}
const ballot = ({ zxid, round, epoch, state }: BallotOf): Ballot => ({
  ...{ leader: processId(4), zxid: zxidOf(...zxid), electionEpoch: round, peerEpoch: epoch, state },
});

/** Whether a quorum of five servers supports the same vote as this ballot. */
function isCounted(box: Readonly<Record<number, Ballot>>, probe: Ballot, kind: 'received' | 'outOfElection'): boolean {
  return isQuorum(five, supporters(box, probe, kind));
}

/** Server 1 looks for a leader. Peer 0 first votes for itself, and then follows server 1. */
function lostMessage(): string {
  const server = notify(boot({ sid: 1, config: three }), 0, { leader: processId(0) });
  return roleOf(notify(server, 0, { leader: processId(1), state: 'FOLLOWING' }));
}

const namesZero = (server: Driven): Driven =>
  [1, 2].reduce((so, sid) => notify(so, sid, { leader: processId(0), peerEpoch: 1, state: 'FOLLOWING' }), server);

/** Server 0 hears twice that it leads in round 1: first in that round, and again in the next one. */
function backwardRound(): readonly (string | number)[] {
  const first = namesZero(boot({ sid: 0, config: three }));
  const again = ring(first, 'quorumWait');
  const second = namesZero(again);
  return [roleOf(first), roleOf(again), contextOf(again).election.round, roleOf(second)];
}

/** Server 2 joins an ensemble whose members disagree about the zxid and the round of their leader. */
function inconsistentEnsemble(): readonly (string | number)[] {
  const leader = processId(1);
  const told = notify(boot({ sid: 2, config: three }), 0, {
    leader,
    zxid: 100 as Zxid,
    electionEpoch: 101,
    state: 'FOLLOWING',
  });
  const joined = notify(told, 1, { leader, state: 'LEADING' });
  return [roleOf(joined), contextOf(joined).currentVote.leader];
}

/** A server in round 3 votes for (1, zxid 1.5, epoch 1). Then a worse vote from round 7 arrives. */
function newerRound(): unknown {
  const fields = { servers: [1, 2, 3], disks: { 1: { log: '1.1..1.5' } } };
  const server = boot({ sid: 1, config: configOf(fields), stable: stableOf(fields, 1) });
  const third = notify(server, 3, { leader: processId(3), zxid: zxidOf(1, 1), electionEpoch: 3, peerEpoch: 1 });
  const seventh = notify(third, 2, { leader: processId(2), zxid: zxidOf(1, 4), electionEpoch: 7, peerEpoch: 1 });
  const { election, peers } = contextOf(seventh);
  return {
    clocks: [contextOf(third).election.round, election.round],
    proposal: [election.proposal.leader, election.proposal.zxid, election.proposal.peerEpoch],
    ballots: Object.keys(election.received),
    told: Object.values(peers).map(({ queued }) => [queued?.leader, queued?.electionEpoch]),
  };
}

const usual = { observers: [], tickTime: 500, initLimit: 10, syncLimit: 5 } as const;
const voters = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);

/** Nine servers in three groups. Only the first group has any weight. */
function zeroWeights(): unknown {
  const config: RecordedConfig = {
    ...usual,
    voters: voters(0, 8),
    groups: { 1: [0, 1, 2], 2: [3, 4, 5], 3: [6, 7, 8] },
    weights: Object.fromEntries(voters(0, 8).map((sid) => [sid, sid < 3 ? 1 : 0])),
  };
  const run = settle(startTogether(ensembleOf(config, { seed: 1 })));
  const modes = Object.values(statesOf(run)).map(({ mode }) => mode);
  return {
    decided: modes.filter((mode) => mode === 'follower' || mode === 'leader').length,
    leads: (leaderOf(run) ?? 9) <= 2,
  };
}

/** Seven servers elect a leader several times. Each time, the leader crashes and returns. */
function elections(times: number): readonly boolean[] {
  let run = settle(startTogether(ensembleOf({ ...usual, voters: voters(0, 6) }, { seed: 1 })));
  const agreed = [hasAgreement(run)];
  for (let i = 1; i < times; i++) {
    const leader = leaderOf(run) ?? 0;
    run = settle(start(settle(kill(run, leader)), leader));
    agreed.push(hasAgreement(run));
  }
  return agreed;
}

/** Whether a server leads, and at least four servers agree on it. */
function hasAgreement(run: Run): boolean {
  const leader = leaderOf(run);
  const followed = run.head.world.processes.filter(
    (server) => server.status === 'up' && server.state.context.currentVote.leader === leader,
  );
  return leader !== null && followed.length > 3 && followed.some(({ id }) => id === leader);
}

/** How long a server without peers waits between its attempts. */
function backOff(): readonly string[] {
  const run = wait(start(ensembleOf({ ...usual, voters: [1, 2, 3] }, { seed: 1 }), 1), 400);
  return eventsOf(run, 1, 0)
    .flatMap(({ what }) => (what.startsWith('waits ') ? [what] : []))
    .slice(0, 11);
}

const looking = { zxid: [2, 1], round: 1, epoch: 1, state: 'LOOKING' } as const;
const bytes = 'about bytes on the wire';

export const voteVectors: readonly Row[] = [
  vector('A01', 'a smaller epoch loses, though its sid is larger', false, () =>
    isBetter(three, vote(4, 0, 0), vote(3, 0, 2)),
  ),
  vector('A02', 'the epoch wins over the sid', true, () => isBetter(three, vote(0, 0, 1), vote(1, 0, 0))),
  vector('A04', 'the sid breaks ties', true, () => isBetter(three, vote(1, 1, 0), vote(0, 1, 0))),
  vector('A05', 'votes of servers that follow are counted by their leader', true, () => {
    const following = { round: 1, epoch: 2, state: 'FOLLOWING' } as const;
    const last = { zxid: [2, 1], round: 2, epoch: 2 } as const;
    const box = {
      0: ballot({ ...following, zxid: [1, 1] }),
      1: ballot({ ...following, zxid: [1, 2] }),
      3: ballot({ ...last, state: 'FOLLOWING' }),
      4: ballot({ ...last, state: 'LEADING' }),
    };
    return isCounted(box, ballot({ ...last, state: 'FOLLOWING' }), 'received');
  }),
  vector('A07', 'equal votes of looking servers, and of one that leads already', true, () => {
    const box = {
      0: ballot(looking),
      1: ballot(looking),
      3: ballot(looking),
      4: ballot({ ...looking, state: 'LEADING' }),
    };
    return isCounted(box, ballot(looking), 'received');
  }),
  vector('A08', 'votes of different rounds', false, () => {
    const box = {
      0: ballot({ ...looking, zxid: [1, 1] }),
      1: ballot({ ...looking, round: 2, epoch: 2 }),
      3: ballot({ ...looking, round: 3, epoch: 2 }),
      4: ballot({ zxid: [2, 1], round: 3, epoch: 2, state: 'LEADING' }),
    };
    return isCounted(box, ballot({ ...looking, round: 2, epoch: 2 }), 'received');
  }),
  vector('A10', 'the vote of one that follows already counts with the own', 'leading', lostMessage),
  vector('A11', 'an old round does not make a leader again', ['leading', 'looking', 2, 'looking'], backwardRound),
  vector('A13', 'servers without weight never lead', { decided: 9, leads: true }, zeroWeights),
  vector('A14', 'seven peers, one election after another', [true, true, true], () => elections(3)),
  vector('A16', 'joins a leader about whose vote its followers disagree', ['following', 1], inconsistentEnsemble),
  outside('A17', 'a notification of 12 bytes', bytes),
  outside('A19', 'a notification with a wrong length of its configuration', bytes),
  outside('A20', 'a notification with a configuration that cannot be read', bytes),
  vector(
    'A22',
    'waits without an answer',
    [400, 800, 1600, 3200, 6400, 12800, 25600, 51200, 60000, 60000, 60000].map((each) => `waits ${each}`),
    backOff,
  ),
  vector(
    'A23',
    'a ballot of a newer round for a worse vote',
    {
      clocks: [3, 7],
      proposal: [1, zxidOf(1, 5), 1],
      ballots: ['1', '2'],
      told: [
        [1, 7],
        [1, 7],
      ],
    },
    newerRound,
  ),
];
