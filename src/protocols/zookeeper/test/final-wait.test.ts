import { describe, expect, it } from 'vitest';
import { boot, configOf, hand, notify, ring, roleOf } from './conformance/machine-driver';

const phaseOf = ({ state }) => state.value.looking;
const connected = (server, peer) =>
  hand(server, { kind: 'connection', type: 'connected', channel: 'election', peer, connection: 1, dialled: false });

// FastLeaderElection.lookForLeader of ZooKeeper 3.8.0 counts only in its case LOOKING.
describe('the final wait of an election', () => {
  const twoOfFive = notify(boot({ sid: 1, config: configOf({ servers: 5 }) }), 5, { leader: 5 });
  const uncounted = notify(twoOfFive, 2, { leader: 5, state: 'FOLLOWING' });

  it('does not start when the vote of a follower or leader completes the quorum', () => {
    const fromLeader = notify(notify(boot({ sid: 1, config: configOf({ servers: 5 }) }), 2, { leader: 5 }), 5, {
      leader: 5,
      state: 'LEADING',
    });
    expect([phaseOf(uncounted), roleOf(fromLeader)]).toEqual(['gathering', 'following']);
    expect(fromLeader.timers.map(({ timer }) => timer)).not.toContain('finalize');
  });

  it('starts with the next LOOKING vote, even a worse one, unless its round is older', () => {
    const phaseAfter = (electionEpoch) => phaseOf(notify(uncounted, 3, { leader: 3, electionEpoch }));
    expect([phaseAfter(1), phaseAfter(0)]).toEqual(['finalizing', 'gathering']);
  });

  it('starts when the server sends its own vote again, but not when it only reconnects', () => {
    const delivered = connected(uncounted, 5);
    expect([delivered, ring(delivered, 'notification'), ring(uncounted, 'notification')].map(phaseOf)).toEqual([
      'gathering',
      'finalizing',
      'gathering',
    ]);
  });

  it('ends with a better vote of an older round', () => {
    const waiting = notify(twoOfFive, 2, { leader: 5 });
    const disturbed = notify(waiting, 3, { leader: 3, peerEpoch: 1, electionEpoch: 0 });
    expect([waiting, disturbed].map(phaseOf)).toEqual(['finalizing', 'gathering']);
  });
});
