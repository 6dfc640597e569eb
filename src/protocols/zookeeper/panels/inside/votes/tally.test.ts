import { describe, expect, it } from 'vitest';
import { processId } from '../../../../../engine/kernel/ids';
import { contextOf } from '../../../explain/ensemble';
import type { Ballot, Election } from '../../../model/state';
import { zxidOf } from '../../../model/zxid';
import { firstWorld, runOf, serverIn } from '../../../test/run-fixture';
import { tally } from './tally';

const ballot = (leader: number, counter: number, state: Ballot['state'] = 'LOOKING', electionEpoch = 2): Ballot => ({
  leader: processId(leader),
  zxid: zxidOf(1, counter),
  electionEpoch,
  peerEpoch: 1,
  state,
});

const election = (received: Election['received'], outOfElection: Election['outOfElection'] = {}): Election => ({
  round: 2,
  proposal: ballot(4, 9),
  initial: ballot(3, 9),
  received,
  outOfElection,
  wait: 200,
  decided: null,
});

describe('tally', () => {
  const voters = [1, 2, 3, 4, 5].map(processId);
  const config = contextOf(serverIn(runOf({ servers: 5 }, 100).head.world, 1))?.config;
  if (config === undefined) throw new Error('S1 runs');

  const count = (election, more = {}) => tally({ self: processId(3), election, config: { ...config, ...more } });
  const settled = { 1: ballot(4, 3, 'FOLLOWING', 7), 2: ballot(4, 5, 'FOLLOWING', 7), 4: ballot(4, 9, 'LEADING', 7) };

  it('counts only ballots with four equal fields while the server looks', () => {
    const received = { 1: ballot(4, 9), 2: ballot(4, 8), 3: ballot(4, 9, 'LOOKING', 1), 4: ballot(4, 9) };
    expect(count(election(received))).toMatchObject({ supporters: [1, 4], isQuorum: false });
    expect(count(election({ ...received, 5: ballot(4, 9) }))).toMatchObject({ supporters: [1, 4, 5], isQuorum: true });
  });

  it('counts servers of any round after a decision to join their leader', () => {
    const joined = { ...election({ 3: ballot(3, 9) }, settled), decided: ballot(4, 9) };
    expect(count(joined)).toEqual({ box: 'outOfElection', candidate: 4, supporters: [1, 2, 4], isQuorum: true });
  });

  it('shows the answers of followers only until another server votes, unless the leader has answered too', () => {
    const votes = { 3: ballot(3, 9), 5: ballot(5, 9) };
    expect(count(election({ 3: votes[3] }, { 1: settled[1] })).box).toBe('outOfElection');
    expect(count(election(votes, { 1: settled[1] })).box).toBe('received');
    expect(count(election(votes, { 4: settled[4] })).box).toBe('outOfElection');
  });

  it('ignores observers, and respects groups', () => {
    const votes = election({ 1: ballot(4, 9), 4: ballot(4, 9), 5: ballot(4, 9) });
    expect(count(votes, { voters: voters.slice(0, 4) }).supporters).toEqual([1, 4]);
    expect(count(votes, { groups: [voters.slice(0, 3), voters.slice(3)] }).isQuorum).toBe(false);
  });

  it('shows a quorum in the step that decides a real election', () => {
    const world = firstWorld(runOf({ servers: 5 }, 2000), 3, (server) => contextOf(server)?.election.decided != null);
    const context = contextOf(serverIn(world, 3));
    expect(context === null ? null : tally(context)).toMatchObject({ box: 'received', isQuorum: true });
  });
});
