import { describe, expect, it } from 'vitest';
import { processId } from '../../../engine/kernel/ids';
import { alone } from '../../shared/test/alone';
import { lastIndex } from '../model/log';
import { membersOf } from '../model/members';
import { raft } from '../model/protocol';
import { emptyMachine } from '../model/state-machine';
import { setupOf } from './setup-fixture';

const serverIn = (voters: readonly number[], outgoing: readonly number[] = []) => {
  const members = { ...membersOf(voters.map(processId)), outgoing: outgoing.map(processId) };
  return alone(raft, { self: processId(1), kind: 'server', config: { ...setupOf(5, {}).config, members } });
};

/** Makes the server lead term 1, with the vote of server 2. */
const elect = (server: ReturnType<typeof serverIn>): void => {
  server.ring('electionTimeout');
  server.save();
  server.hear(2, { type: 'Vote', term: 1, granted: true });
  server.save();
};

const heartbeat = (term: number) =>
  ({ type: 'AppendEntries', term, previous: { index: 0, term: 0 }, entries: [], commitIndex: 0, round: 1 }) as const;

/** These mistakes need a rare order of events, so random runs do not find them. */
describe('a raft server', () => {
  it('needs a majority of both lists to win an election during a joint change', () => {
    const server = serverIn([1, 2, 3], [1, 4, 5]);
    server.ring('electionTimeout');
    server.save();
    for (const voter of [2, 3]) server.hear(voter, { type: 'Vote', term: 1, granted: true });
    expect(server.state().value).toBe('candidate');
    server.hear(4, { type: 'Vote', term: 1, granted: true });
    expect(server.state().value).toBe('leader');
  });

  it('does not lead before its own vote is on disk, even without other voters', () => {
    const server = serverIn([1]);
    server.ring('electionTimeout');
    expect(server.state().value).toBe('candidate');
    server.save();
    expect(server.state().value).toBe('leader');
  });

  it('gives a new voter an election timeout to answer before it steps down', () => {
    const { config } = setupOf(2, { voters: 1, checkQuorum: true, catchUp: false });
    const server = alone(raft, { self: processId(1), kind: 'server', config });
    server.ring('electionTimeout');
    server.save();
    for (let i = 0; i < 5; i++) server.ring('heartbeat');
    server.ask({ type: 'change', changes: [{ type: 'vote', id: processId(2) }], joint: false });
    for (let i = 0; i < 2; i++) server.ring('heartbeat');
    expect(server.state().value).toBe('leader');
    server.ring('heartbeat');
    expect(server.state().value).toBe('follower');
  });

  const leaderWith = (change: Parameters<typeof setupOf>[1]) => {
    const server = alone(raft, { self: processId(1), kind: 'server', config: setupOf(3, change).config });
    elect(server);
    server.hear(2, { type: 'Appended', term: 1, match: 1, count: 1, round: 1 });
    return server;
  };
  const read = { type: 'get', key: 'x' } as const;

  it('does not step down because many clients read at once', () => {
    const server = leaderWith({ checkQuorum: true });
    for (let i = 0; i < 6; i++) server.ask(read);
    expect(server.state().value).toBe('leader');
  });

  it('does not trust its lease after it has told another server to campaign', () => {
    const server = leaderWith({ reads: 'lease' });
    server.ask(read);
    expect(server.answers()).toHaveLength(1);
    server.ask({ type: 'transfer', to: processId(2) });
    server.ring('transferTimeout');
    server.answers();
    server.ask(read);
    expect(server.answers()).toEqual([]);
  });

  it('knows no leader after it has stepped down', () => {
    const { config } = setupOf(3, { checkQuorum: true });
    const server = alone(raft, { self: processId(1), kind: 'server', config });
    elect(server);
    for (let i = 0; i < 5; i++) server.ring('heartbeat');
    expect(server.state()).toMatchObject({ value: 'follower', context: { leader: null } });
  });

  it('answers a read only after a majority has answered a heartbeat that is newer than the read', () => {
    const server = serverIn([1, 2, 3]);
    elect(server);
    const appended = (round: number) => ({ type: 'Appended', term: 1, match: 1, count: 0, round }) as const;
    server.hear(2, appended(1));
    server.ring('heartbeat');
    server.ask({ type: 'get', key: 'x' });
    server.hear(2, appended(2));
    expect(server.answers()).toEqual([]);
    server.hear(2, appended(3));
    expect(server.answers()).toEqual([{ error: null, value: null }]);
  });

  it('answers a read alone only while the followers still wait for its next heartbeat', () => {
    const { config } = setupOf(3, { reads: 'lease' });
    const server = alone(raft, { self: processId(1), kind: 'server', config });
    elect(server);
    server.hear(2, { type: 'Appended', term: 1, match: 1, count: 1, round: 1 });
    // The shortest election timeout is three heartbeats.
    for (const answers of [1, 1, 1, 0]) {
      server.ask({ type: 'get', key: 'x' });
      expect(server.answers()).toHaveLength(answers);
      server.ring('heartbeat');
    }
  });

  it('refuses writes while it hands over its leadership, and accepts them again after an election timeout', () => {
    const server = serverIn([1, 2, 3]);
    elect(server);
    const write = { type: 'set', key: 'x', value: '1' } as const;
    server.ask({ type: 'transfer', to: processId(3) });
    server.ask(write);
    expect(server.answers().map(({ error }) => error)).toEqual([null, 'BUSY']);
    server.ring('transferTimeout');
    server.ask(write);
    server.save();
    server.hear(2, { type: 'Appended', term: 1, match: 2, count: 1, round: 1 });
    expect(server.answers()).toEqual([{ error: null, value: null }]);
  });

  it('does not hand over its leadership to a server without a vote', () => {
    const server = serverIn([1, 2, 3]);
    elect(server);
    server.ask({ type: 'transfer', to: processId(4) });
    expect(server.state().context.role).toMatchObject({ heir: null });
  });

  it('sends no entries with a heartbeat until the follower has answered', () => {
    const server = serverIn([1, 2]);
    elect(server);
    const entriesSent = () =>
      server.sent().flatMap(([, message]) => (message.type === 'AppendEntries' ? [message.entries.length] : []));
    expect(entriesSent()).toEqual([1]);
    server.ring('heartbeat');
    expect(entriesSent()).toEqual([0]);
  });

  it('stops counting a copy whose disk was erased, but ignores a late refusal', () => {
    const server = serverIn([1, 2, 3, 4, 5]);
    elect(server);
    server.hear(3, { type: 'Vote', term: 1, granted: true });
    server.save();
    server.ask({ type: 'set', key: 'x', value: '1' });
    server.save();
    const appended = (round: number) => ({ type: 'Appended', term: 1, match: 2, count: 1, round }) as const;
    const hint = { index: 1, term: null };
    const refused = (round: number) => ({ type: 'Refused', term: 1, previous: 2, hint, round }) as const;
    server.ring('heartbeat');
    server.hear(2, appended(2));
    server.sent();
    server.hear(2, refused(1));
    expect(server.sent()).toEqual([]);
    server.ring('heartbeat');
    server.hear(2, refused(3));
    server.hear(3, appended(3));
    expect(server.answers()).toEqual([]);
    server.hear(4, appended(3));
    expect(server.answers()).toHaveLength(1);
  });

  it('does not campaign because an old leader once asked it to', () => {
    const server = serverIn([1, 2, 3]);
    server.hear(2, heartbeat(1));
    server.hear(3, heartbeat(2));
    server.hear(2, { type: 'TimeoutNow', term: 1 });
    expect(server.state().value).toBe('follower');
    server.hear(3, { type: 'TimeoutNow', term: 2 });
    expect(server.state().value).toBe('candidate');
  });

  it('asks the next leader about a read if the last one has not answered', () => {
    const server = serverIn([1, 2, 3]);
    server.hear(2, heartbeat(1));
    server.ask({ type: 'get', key: 'x' });
    server.sent();
    server.hear(3, heartbeat(2));
    expect(server.sent()).toContainEqual([3, { type: 'ReadIndex', term: 2, read: 1 }]);
    server.hear(3, { type: 'ReadIndexReply', term: 2, read: 1, index: 0 });
    expect(server.answers()).toEqual([{ error: null, value: null }]);
  });

  it('says before an election that it will not vote for an older log', () => {
    const server = serverIn([1, 2, 3]);
    server.hear(2, {
      ...{ type: 'AppendEntries', term: 1, previous: { index: 0, term: 0 }, commitIndex: 0, round: 1 },
      entries: [{ term: 1, command: { type: 'none' } }],
    });
    server.save();
    server.sent();
    const ask = (index: number): void =>
      server.hear(3, { type: 'PreVote', term: 2, candidate: processId(3), last: { index, term: index } });
    for (const index of [0, 1]) ask(index);
    expect(server.sent().map(([, message]) => message)).toEqual([
      { type: 'PreVoteReply', term: 1, granted: false },
      { type: 'PreVoteReply', term: 2, granted: true },
    ]);
  });

  it('answers its clients when another leader replaces it', () => {
    const server = serverIn([1, 2, 3]);
    elect(server);
    server.ask({ type: 'set', key: 'x', value: '1' });
    server.ask({ type: 'get', key: 'x' });
    const entry = { term: 2, command: { type: 'none' } } as const;
    server.hear(3, { ...heartbeat(2), entries: [entry], commitIndex: 1 });
    expect(server.answers().map(({ error }) => error)).toEqual(['NOTLEADER', 'LOST']);
  });

  // Figure 8: another server has a copy, leads later, and commits it.
  it('does not call a write lost only because its own copy is erased', () => {
    const server = serverIn([1, 2, 3, 4, 5]);
    elect(server);
    server.hear(3, { type: 'Vote', term: 1, granted: true });
    const write = { type: 'set', key: 'x', value: '1' } as const;
    server.ask(write);
    const none = { type: 'none' } as const;
    server.hear(5, { ...heartbeat(2), entries: [{ term: 2, command: none }] });
    expect(lastIndex(server.state().context.stable.log)).toBe(1);
    const entries = [none, write, none].map((command, i) => ({ term: i < 2 ? 1 : 3, command }));
    server.hear(2, { ...heartbeat(3), entries, commitIndex: 3 });
    expect(server.answers().map(({ error }) => error)).toEqual([null]);
  });

  it('helps to replace a leader that it hears only if that leader has asked for it', () => {
    const { config } = setupOf(3, { checkQuorum: true });
    const server = alone(raft, { self: processId(1), kind: 'server', config });
    server.hear(2, heartbeat(1));
    server.save();
    server.sent();
    const candidate = { candidate: processId(3), last: { index: 0, term: 0 } };
    for (const asked of [false, true]) {
      server.hear(3, { type: 'RequestVote', term: 2, ...candidate, asked });
      server.save();
      expect(server.sent()).toHaveLength(asked ? 1 : 0);
    }
  });

  it('keeps the entries after a snapshot from its leader', () => {
    const server = serverIn([1, 2, 3]);
    const entry = { term: 1, command: { type: 'none' } } as const;
    server.hear(2, { ...heartbeat(1), entries: [entry, entry, entry] });
    const membership = { index: 0, members: membersOf([1, 2, 3].map(processId)) };
    const snapshot = { last: { index: 2, term: 1 }, membership, machine: emptyMachine };
    server.hear(2, { type: 'InstallSnapshot', term: 1, snapshot, round: 2 });
    expect(lastIndex(server.state().context.stable.log)).toBe(3);
  });

  it('obeys members in its log before their commit, and the older ones if it loses the entry', () => {
    const follower = (voters: readonly number[]) => {
      const server = serverIn([1, 2, 3]);
      const members = membersOf(voters.map(processId));
      server.hear(2, {
        ...{ type: 'AppendEntries', term: 1, previous: { index: 0, term: 0 }, commitIndex: 0, round: 1 },
        entries: [{ term: 1, command: { type: 'members', members } }],
      });
      return server;
    };
    const campaign = (server: ReturnType<typeof follower>): string => {
      server.ring('electionTimeout');
      server.save();
      return server.state().value;
    };
    expect(campaign(follower([1]))).toBe('leader');
    // Section 4.2.2: a server may have to lead until its own removal is committed.
    expect(campaign(follower([2, 3]))).toBe('candidate');
    const corrected = follower([1]);
    corrected.hear(3, {
      ...{ type: 'AppendEntries', term: 2, previous: { index: 0, term: 0 }, commitIndex: 0, round: 1 },
      entries: [{ term: 2, command: { type: 'none' } }],
    });
    expect(campaign(corrected)).toBe('candidate');
  });
});
