import { readFileSync } from 'node:fs';
import { processId } from '../../../../engine/kernel/ids';
import { alone } from '../../../shared/test/alone';
import { outside, type Row } from '../../../shared/test/report';
import { row } from '../../../shared/test/vectors';
import { paxosCommit } from '../../model/commit/protocol';
import type { Decision, Value } from '../../model/commit/state';
import { decisionFrom } from '../../model/commit/votes';
import { begun } from '../commit-fixture';

interface Named {
  readonly id: string;
}
/** What others say about Paxos Commit: the TLA+ specification, and the table of costs in the paper. */
interface Vectors {
  /** The second of two participants has sent Yes. Some acceptors have accepted it, and a leader hears some of them. */
  readonly proposals: readonly (Named & {
    readonly acceptedBy: readonly number[];
    readonly heard: readonly number[];
    readonly proposes: Value;
  })[];
  readonly decisions: readonly (Named & {
    readonly chosen: readonly (Value | null)[];
    readonly decision: Decision | null;
  })[];
  readonly acceptors: readonly (Named & {
    readonly promised: number;
    readonly vote: Value;
    readonly accepts: boolean;
  })[];
  /** What has no counterpart here, and why. */
  readonly outside: readonly (Named & { readonly states: number; readonly reason: string })[];
  /** N participants, and F failures that the acceptors survive. */
  readonly costs: readonly {
    readonly name: string;
    readonly failures: readonly [number, number];
    readonly direct: 'on' | 'off';
    /** Whether the coordinator is on the machine of the first participant, so that they need no messages. */
    readonly together: boolean;
    readonly messages: string;
    readonly delays: number;
    /** Writes one after another, equally many in all variants. The paper counts 2: there the first one overlaps with messages. */
    readonly writes: number;
  }[];
}
export const vectors: Vectors = JSON.parse(readFileSync(new URL('paxos-commit.json', import.meta.url), 'utf8'));

const { config } = begun({ participants: 2 }).setup;
const acceptor = (i: number) => config.acceptors[i - 1] ?? processId(99);

/** The vectors of `paxos-commit.json`, except the costs. */
export const commitRows = (): readonly Row[] => [
  ...vectors.proposals.map(({ id, acceptedBy, heard, proposes }) => {
    const leader = alone(paxosCommit, { self: processId(0), kind: 'coordinator', config });
    leader.hear(2, { type: 'Finish' });
    leader.save();
    const [, ballot] = [leader.sent(), leader.state().context.ballot];
    const yes = { ballot: 0, value: 'prepared' } as const;
    for (const i of heard)
      leader.hear(acceptor(i), { type: 'Promise', ballot, votes: [yes, acceptedBy.includes(i) ? yes : null] });
    const expected = { type: 'Accept', ballot, values: ['prepared', proposes] };
    return row(id, 'what a new leader proposes', expected, leader.sent()[0]?.[1]);
  }),
  ...vectors.decisions.map(({ id, chosen, decision }) =>
    row(id, 'the decision while an instance is open', decision, decisionFrom(chosen)),
  ),
  ...vectors.acceptors.map(({ id, promised, vote, accepts }) => {
    const process = alone(paxosCommit, { self: acceptor(1), kind: 'acceptor', config });
    process.hear(0, { type: 'NewBallot', ballot: promised });
    process.hear(1, { type: 'Vote', value: vote, amount: 10 });
    process.save();
    const ours = [process.state().context.stable.votes[0] !== null, process.sent().map(([, { type }]) => type)];
    return row(id, 'a vote after a promise', [accepts, ['Promise']], ours);
  }),
  ...vectors.outside.map(({ id, reason }) => outside(id, 'the number of states of a model', reason)),
];
