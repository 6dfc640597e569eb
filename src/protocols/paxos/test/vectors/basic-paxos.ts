import { type ProcessId, processId } from '../../../../engine/kernel/ids';
import { alone } from '../../../shared/test/alone';
import { outside, type Row } from '../../../shared/test/report';
import { row } from '../../../shared/test/vectors';
import { textOf } from '../../model/ballots';
import { paxos } from '../../model/protocol';
import { doMeet, isQuorum, needed } from '../../model/quorums';
import type { PaxosMessage, Proposal } from '../../model/state';
import { setupOf } from '../setup-fixture';

/** A vote such as `3: x`, or `-` for none. */
const voteOf = (text: string): Proposal | null =>
  text === '-' ? null : { ballot: Number.parseInt(text, 10), value: text.slice(-1) };
const shown = (vote: Proposal | null): string => (vote === null ? '-' : textOf(vote));

/** An acceptor before and after a message, and its answer. A message is a ballot (Prepare) or a vote (Accept). No promise is 0 here. */
const transitions = [
  { id: 'V-PA-01', before: [0, '-'], gets: 1, after: [1, '-'], answer: 'Promise -' },
  { id: 'V-PA-03', before: [5, '-'], gets: 4, after: [5, '-'], answer: 'Refused' },
  { id: 'V-PA-04', before: [1, '-'], gets: '1: x', after: [1, '1: x'], answer: 'Accepted' },
  { id: 'V-PA-06', before: [1, '-'], gets: '3: x', after: [3, '3: x'], answer: 'Accepted' },
  { id: 'V-PA-08', before: [3, '3: x'], gets: 7, after: [7, '3: x'], answer: 'Promise 3: x' },
  { id: 'V-PA-10', before: [0, '-'], gets: '0: x', after: [0, '0: x'], answer: 'Accepted' },
  { id: 'V-PA-11', before: [5, '-'], gets: '4: x', after: [5, '-'], answer: 'Refused' },
  { id: 'V-PA-11', before: [5, '-'], gets: '6: x', after: [6, '6: x'], answer: 'Accepted' },
] as const;

const picks = [
  { id: 'V-PP-03', acceptors: 3, reported: ['1: x', '1: x'], value: 'x' },
  { id: 'V-PP-05', acceptors: 3, reported: ['3: x', '2: y'], value: 'x' },
  { id: 'V-PP-07', acceptors: 5, reported: ['1: x', '2: y', '4: z'], value: 'z' },
  { id: 'V-PP-08', acceptors: 5, reported: ['2: y', '2: y', '1: x'], value: 'y' },
  { id: 'V-PP-10', acceptors: 5, reported: ['1: x', '1: x', '-'], value: 'x' },
  { id: 'V-PP-13', acceptors: 3, reported: ['0: x', '-'], value: 'x' },
];

/** All votes of each acceptor. */
const choices = [
  { id: 'V-PC-01', votes: [['1: x'], ['1: x'], []], chosen: 'x' },
  { id: 'V-PC-03', votes: [['1: x', '2: y'], ['2: y'], []], chosen: 'y' },
  { id: 'V-PC-05', votes: [['1: x'], ['2: y'], ['3: z']], chosen: null },
  { id: 'V-PC-06', votes: [['4: x'], ['4: x'], ['4: x'], ['5: x'], []], chosen: 'x' },
  { id: 'V-PX-13', votes: [['1: x'], ['2: x'], []], chosen: null },
];

/** `failures` is null if the quorums are unsafe. */
const sizes = [
  { id: 'V-FX-01', count: 3, promise: 2, accept: 2, failures: 1 },
  { id: 'V-FX-03', count: 3, promise: 1, accept: 3, failures: 0 },
  { id: 'V-FX-04', count: 3, promise: 2, accept: 1, failures: null },
  { id: 'V-FX-05', count: 3, promise: 1, accept: 2, failures: null },
  { id: 'V-FX-07', count: 4, promise: 2, accept: 2, failures: null },
  { id: 'V-FX-10', count: 5, promise: 4, accept: 2, failures: 1 },
  { id: 'V-FX-11', count: 5, promise: 5, accept: 1, failures: 0 },
  { id: 'V-FX-12', count: 5, promise: 2, accept: 4, failures: 1 },
  { id: 'V-FX-13', count: 5, promise: 3, accept: 2, failures: null },
  { id: 'V-FX-14', count: 6, promise: 4, accept: 3, failures: 2 },
  { id: 'V-FX-15', count: 7, promise: 6, accept: 2, failures: 1 },
  { id: 'V-FX-16', count: 10, promise: 8, accept: 3, failures: 2 },
  { id: 'V-FX-17', count: 10, promise: 7, accept: 3, failures: null },
];

const ids = (count: number): readonly ProcessId[] => Array.from({ length: count }, (_, i) => processId(i + 1));

/** One acceptor, proposer or learner, and the quorums. */
export const basicRows = (): readonly Row[] => [
  ...transitions.map(acceptorRow),
  ...picks.map(({ id, acceptors, reported, value }) => {
    const proposer = alone(paxos, { self: processId(1), kind: 'proposer', config: setupOf([1, acceptors, 0]).config });
    proposer.ask({ type: 'propose', value: 'own' });
    for (let i = 0; i < 4; i++) proposer.ring('retry');
    for (const [i, vote] of reported.entries())
      proposer.hear(2 + i, { type: 'Promise', ballot: 5, accepted: voteOf(vote) });
    return row(id, 'the value of phase 2', { type: 'Accept', ballot: 5, value }, proposer.sent().at(-1)?.[1]);
  }),
  ...choices.map(({ id, votes, chosen }) => {
    const { config } = setupOf([1, votes.length, 1]);
    const learner = alone(paxos, { self: processId(votes.length + 2), kind: 'learner', config });
    for (const [i, own] of votes.entries())
      for (const vote of own.flatMap((text) => voteOf(text) ?? [])) learner.hear(2 + i, { type: 'Accepted', ...vote });
    return row(id, 'the chosen value, as a learner of all votes sees it', chosen, learner.state().context.learned);
  }),
  ...sizes.map(({ id, count, failures, ...each }) => {
    const quorums = { type: 'sizes', ...each } as const;
    const most = Math.max(needed(quorums, ids(count), 'promise'), needed(quorums, ids(count), 'accept'));
    return row(
      id,
      'whether quorums meet, and how many may fail',
      failures,
      doMeet(quorums, ids(count)) ? count - most : null,
    );
  }),
  twoRows(),
  outside(
    'V-PP-11',
    'two values are reported for one ballot',
    'no correct run has this input; V-CP-09 shows what breaks',
  ),
  outside('V-FS-05', 'Raft with flexible quorums', 'Raft has only majorities here, as in the dissertation'),
];

function acceptorRow({ id, before, gets, after, answer }: (typeof transitions)[number]): Row {
  const stable = { used: 0, promised: before[0], accepted: voteOf(before[1]), earlier: [] };
  const { config } = setupOf([1, 3, 0]);
  const acceptor = alone({ ...paxos, emptyStable: () => stable }, { self: processId(2), kind: 'acceptor', config });
  const vote = typeof gets === 'string' ? voteOf(gets) : null;
  acceptor.hear(1, vote === null ? { type: 'Prepare', ballot: Number(gets) } : { type: 'Accept', ...vote });
  acceptor.save();
  const { promised, accepted } = acceptor.state().context.durable;
  const named = (message: PaxosMessage) =>
    message.type === 'Promise' ? `Promise ${shown(message.accepted)}` : message.type;
  const answers = acceptor.sent().map(([, message]) => named(message));
  return row(id, 'what an acceptor does', [...after, answer], [promised, shown(accepted), ...answers]);
}

function twoRows(): Row {
  const all = ids(6);
  const rows = [all.slice(0, 2), all.slice(2, 4)];
  const areQuorums = rows.map((have) => isQuorum({ type: 'grid', columns: 2 }, all, 'accept', have));
  return row('V-FS-04', 'two rows of a grid are quorums that do not meet', [true, true], areQuorums);
}
