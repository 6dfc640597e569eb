import { processId } from '../../../../engine/kernel/ids';
import { slice, vectorOf } from '../../../../engine/kernel/vector';
import { alone } from '../../../shared/test/alone';
import { readRequest } from '../../explain/dialect/request-words';
import type { Hint } from '../../model/back-off';
import { leadOf, newPeer, peerOf } from '../../model/lead';
import { advance } from '../../model/leading';
import { emptyLog, type Log, type Position } from '../../model/log';
import { type Members, membersOf } from '../../model/members';
import { raft } from '../../model/protocol';
import type { RaftConfig } from '../../model/state';
import { emptyMachine } from '../../model/state-machine';
import type { Turn } from '../../model/turn';
import { setupOf } from '../setup-fixture';

export type Terms = readonly number[];
/** An entry as the vectors name it. */
export type At = readonly [term: number, index: number];

export const entry = (term: number) => ({ term, command: { type: 'none' } }) as const;
export const logOf = (terms: Terms, base: Position = { index: 0, term: 0 }, members = membersOf([])): Log => ({
  ...{ ...emptyLog(members), base, entries: vectorOf(terms.map(entry)) },
});
export const termsOf = (log: Log): Terms => Array.from(slice(log.entries), ({ term }) => term);
export const membersWith = (voters: Terms, learners: Terms = []): Members =>
  membersOf(voters.map(processId), learners.map(processId));
export const repeated = (term: number, length: number): Terms => Array.from({ length }, () => term);
const positionOf = ([term, index]: At): Position => ({ term, index });

export interface Start extends Partial<RaftConfig> {
  readonly servers?: number;
  readonly log?: Terms;
  /** The last entry of the snapshot before the log. */
  readonly base?: At;
  readonly term?: number;
  readonly votedFor?: number;
}

/** Server 1 of three, with a disk. The test plays the others. Unless they name a term, their messages have the term of this server. */
export function serverWith({ servers = 3, log = [], base = [0, 0], term, votedFor, ...change }: Start = {}) {
  const { config } = setupOf(servers, change);
  const stable = {
    ...{ term: term ?? log.at(-1) ?? base[0], votedFor: votedFor === undefined ? null : processId(votedFor) },
    ...{ log: logOf(log, positionOf(base), config.members), snapshot: emptyMachine },
  };
  const plain = alone({ ...raft, emptyStable: () => stable }, { self: processId(1), kind: 'server', config });
  const knows = () => plain.state().context;
  const now = (): number => knows().stable.term;
  /** Returns the messages that the server sends because of an event, once its disk is done. */
  const after = (event: () => void) => {
    plain.sent();
    event();
    plain.save();
    return plain.sent().map(([to, message]) => ({ to: Number(to), ...message }));
  };
  const hear: (...heard: Parameters<typeof plain.hear>) => ReturnType<typeof after> = (from, message) =>
    after(() => plain.hear(from, message));
  const round = (): number => leadOf(knows()).round;
  const request = (text: string) => {
    const read = readRequest(text.split(' '));
    if (!read.ok) throw new Error(`${text}: ${read.expected}`);
    return read.value;
  };
  return {
    ...{ plain, knows, hear, answers: plain.answers },
    role: () => plain.state().value,
    standing: () => ({ role: plain.state().value, term: now() }),
    log: () => termsOf(knows().stable.log),
    commit: () => knows().commitIndex,
    peer: (id: number) => peerOf(knows(), processId(id)),
    ring: (timer: Parameters<typeof plain.ring>[0]) => after(() => plain.ring(timer)),
    ask: (text: string) => after(() => plain.ask(request(text))),
    vote: (from: number, granted = true) => hear(from, { type: 'Vote', term: now(), granted }),
    grants: (type: 'RequestVote' | 'PreVote', from: number, term: number, last: At): boolean =>
      hear(from, { type, term, candidate: processId(from), last: positionOf(last), asked: false }).some(
        (answer) => 'granted' in answer && answer.granted,
      ),
    append: (previous: At, entries: Terms = [], commitIndex = 0, term = now()) =>
      hear(2, {
        ...{ type: 'AppendEntries', term, previous: positionOf(previous) },
        ...{ entries: entries.map(entry), commitIndex, round: 1 },
      }),
    install: (last: At, members = config.members) =>
      hear(2, {
        ...{ type: 'InstallSnapshot', term: Math.max(now(), last[0]), round: 1 },
        snapshot: { last: positionOf(last), membership: { index: 0, members }, machine: emptyMachine },
      }),
    ack: (from: number, match: number) =>
      hear(from, { type: 'Appended', term: now(), match, count: 1, round: round() }),
    refuse: (from: number, previous: number, hint: Hint) =>
      hear(from, { type: 'Refused', term: now(), previous, hint, round: round() }),
  };
}
export type Server = ReturnType<typeof serverWith>;

/** The same server as a follower, a candidate or a leader. The last two are in the term after that of the disk. */
export function serverAs(role: string, start: Start = {}): Server {
  const server = serverWith(start);
  if (role !== 'follower') server.ring('electionTimeout');
  if (role === 'leader') for (const id of server.knows().config.members.voters.slice(1)) server.vote(id);
  return server;
}
export const leaderWith = (start: Start = {}): Server => serverAs('leader', start);

/** The AppendEntries among these messages. */
export const appends = (sent: ReturnType<Server['hear']>) =>
  sent.flatMap((each) =>
    each.type === 'AppendEntries'
      ? [{ to: each.to, after: each.previous.index, entries: each.entries.length, commit: each.commitIndex }]
      : [],
  );

interface Counted {
  readonly log: Terms;
  readonly term: number;
  /** What the servers 1, 2 and so on have confirmed. */
  readonly matches: Terms;
  readonly voters?: Terms;
  readonly commitIndex?: number;
}

/** Applies the commit rule to a leader with any log. A real election would add an empty entry to it. */
export function commitAfter({ log, term, matches, voters, commitIndex = 0 }: Counted): number {
  const knows = leaderWith().knows();
  const members = membersWith(voters ?? matches.map((_, i) => i + 1));
  const stable = { ...knows.stable, term, log: logOf(log, undefined, members) };
  const peers = Object.fromEntries(matches.map((match, i) => [i + 1, { ...newPeer(match), match }]));
  const durable = { ...stable, log: logOf(log.slice(0, matches[0])) };
  const turn: Turn = {
    ...{ context: { ...knows, stable, durable, commitIndex, role: { ...leadOf(knows), peers } }, effects: [] },
  };
  advance(turn);
  return turn.context.commitIndex;
}
