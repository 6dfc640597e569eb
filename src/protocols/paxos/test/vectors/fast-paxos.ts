import { readFileSync } from 'node:fs';
import { type ProcessId, processId } from '../../../../engine/kernel/ids';
import { toArray } from '../../../../engine/kernel/vector';
import { perform } from '../../../../engine/scenario/play';
import { alone } from '../../../shared/test/alone';
import type { Row } from '../../../shared/test/report';
import { scriptOf } from '../../../shared/test/script';
import { row } from '../../../shared/test/vectors';
import { entries } from '../../entries';
import { journeyOf } from '../../explain/story/parts';
import { pick } from '../../model/fast/picking';
import { fastPaxos } from '../../model/fast/protocol';
import { doFastMeet, namedSizes } from '../../model/fast/quorums';
import type { FastConfig } from '../../model/fast/state';
import { doMeet } from '../../model/quorums';
import { begun } from '../fast-fixture';

type Votes = readonly (string | null)[];
interface Named {
  readonly id: string;
}
/** What others say about Fast Paxos: Lamport's paper, and the specification of Fast Flexible Paxos. */
interface Vectors {
  readonly sizes: readonly (Named &
    Readonly<Record<'acceptors' | 'classic' | 'fast' | 'failures' | 'equal' | 'equalFailures', number>>)[];
  readonly picks: readonly (Named & {
    readonly acceptors: number;
    readonly fast: number;
    readonly votes: Votes;
    readonly least: number;
    /** Null: the proposer is free to choose. */
    readonly must: string | null;
  })[];
  readonly collisions: readonly (Named & {
    readonly votes: Votes;
    readonly heard: readonly number[];
    readonly chosen: string | null;
    readonly proposes: string;
  })[];
  readonly reports: readonly (Named & {
    readonly acceptors: number;
    readonly fast: number;
    readonly votes: Votes;
    readonly heard: readonly number[];
    readonly must: string | null;
  })[];
  readonly delays: readonly (Named & {
    readonly protocol: string;
    readonly config: string;
    readonly clients: number;
    readonly delays: number;
  })[];
}
const vectors: Vectors = JSON.parse(readFileSync(new URL('fast-paxos.json', import.meta.url), 'utf8'));

const ids = (count: number): readonly ProcessId[] => Array.from({ length: count }, (_, i) => processId(i + 1));
const fastQuorums = (acceptors: number, fast: number) =>
  ({ type: 'fast', classic: namedSizes.majority(acceptors).classic, fast, ballots: 1 }) as const;
const reportOf = (value: string | null) => (value === null ? null : { ballot: 1, value });

const { config } = begun({}).setup;
const started = (kind: 'proposer' | 'acceptor', more: Partial<FastConfig> = {}) =>
  alone(fastPaxos, { self: config[`${kind}s`][0] ?? processId(0), kind, config: { ...config, ...more } });
type Started = ReturnType<typeof started>;

/** The vectors of `fast-paxos.json`, and what one acceptor does in a fast ballot. */
export const fastRows = (): readonly Row[] => [
  ...vectors.sizes.map(sizesRow),
  ...vectors.picks.map(({ id, acceptors, fast, votes, least, must }) => {
    const picked = pick(votes.map(reportOf), fastQuorums(acceptors, fast), ids(acceptors));
    const ours = [picked?.least, picked?.isForced ? picked.value : null];
    return row(id, 'the value that may be chosen', [least, must], ours);
  }),
  ...vectors.reports.map(({ id, acceptors, fast, votes, heard, must }) => {
    const reports = heard.map((i) => reportOf(votes[i - 1] ?? null));
    const picked = pick(reports, fastQuorums(acceptors, fast), ids(acceptors));
    return row(id, 'what a classic quorum reports', must, picked?.isForced ? picked.value : null);
  }),
  ...vectors.collisions.map(collisionRow),
  ...vectors.delays.map(delaysRow),
  ...[secondCollision(), ...lateValues()],
];

function sizesRow({ id, acceptors, ...recorded }: Vectors['sizes'][number]): Row {
  const [majority, equal] = [namedSizes.majority(acceptors), namedSizes.equal(acceptors)];
  const meet = [majority, equal].map(
    (sizes) => doMeet({ type: 'fast', ballots: 1, ...sizes }, ids(acceptors)) && doFastMeet(sizes, acceptors),
  );
  // Both are as small as possible.
  const smaller = [
    { ...majority, fast: majority.fast - 1 },
    { classic: equal.classic - 1, fast: equal.fast - 1 },
  ].map((sizes) => doFastMeet(sizes, acceptors));
  const ours = {
    ...{ ...majority, failures: acceptors - majority.fast },
    ...{ equal: equal.fast, equalFailures: acceptors - equal.fast },
  };
  const expected = [recorded, recorded.equal, [true, true], [false, false]];
  return row(id, 'the sizes of the quorums', expected, [ours, equal.classic, meet, smaller]);
}

function collisionRow({ id, votes, heard, chosen, proposes }: Vectors['collisions'][number]): Row {
  const count = (value: string | null): number => votes.filter((each) => each === value).length;
  const coordinator = started('proposer');
  coordinator.save();
  for (const from of config.acceptors.slice(0, 3))
    coordinator.hear(from, { type: 'Promise', ballot: 1, accepted: null });
  const opening = coordinator.sent().at(-1)?.[1];
  for (const i of heard)
    coordinator.hear(config.acceptors[i - 1] ?? 0, { type: 'Accepted', ballot: 1, value: votes[i - 1] ?? '' });
  const repair = coordinator.sent()[0]?.[1];
  // After a crash, it must not use the ballot of the repair again.
  coordinator.restart();
  coordinator.ask({ type: 'propose', value: 'x' });
  coordinator.ring('retry');
  const isNewer = coordinator.state().context.proposer.ballot > 2;
  return row(
    id,
    'how the coordinator repairs a collision',
    [chosen, { type: 'Any', ballot: 1 }, { type: 'Accept', ballot: 2, value: proposes }, true],
    [votes.find((value) => count(value) >= config.quorums.fast) ?? null, opening, repair, isNewer],
  );
}

function delaysRow({ id, protocol, config: own, clients, delays }: Vectors['delays'][number]): Row {
  const setup = `protocol: ${protocol}\nacceptors: 3\nproposers: 3\ntiming: {latency: 5ms, disk: 1ms}\nconfig: ${own}`;
  const commands = [
    'run settled',
    'P2 propose x',
    ...(clients === 1 ? [] : ['cut P3 A1', 'cut P2 A3', 'P3 propose y']),
  ];
  const { trace } = perform(scriptOf(`---\n${setup}\n---\n${commands.join('\n')}\nrun settled\n`, entries));
  const learned = toArray(trace.milestones).find(({ milestone }) => milestone === 'learned');
  const journey = (learned && journeyOf(trace, learned.step)) ?? [];
  return row(id, 'message delays until a value is learned', delays, journey.length - 1);
}

/** The different votes that an acceptor casts. */
export function castBy(acceptor: Started): readonly string[] {
  acceptor.save();
  const votes = acceptor.sent().flatMap(([, message]) => (message.type === 'Accepted' ? [message] : []));
  return [...new Set(votes.map(({ ballot, value }) => `${ballot} ${value}`))];
}

/** An acceptor without a coordinator, in the open ballot 1. It hears these votes, after the promise of a newer ballot if there is one. */
export function afterVotes(values: readonly string[], promised: number | null = null): Started {
  const acceptor = started('acceptor', { quorums: { ...config.quorums, ballots: 2 }, recovery: 'uncoordinated' });
  acceptor.hear(1, { type: 'Any', ballot: 1 });
  if (promised !== null) acceptor.hear(1, { type: 'Prepare', ballot: promised });
  for (const [i, value] of values.entries())
    acceptor.hear(config.acceptors[i] ?? 0, { type: 'Accepted', ballot: 1, value });
  return acceptor;
}

function secondCollision(): Row {
  const again = ['x x y', 'x y y'].map((values) => castBy(afterVotes(values.split(' ')))[0]);
  return row('V-FR-08', 'acceptors that hear different votes can collide again', ['2 x', '2 y'], again);
}

function lateValues(): readonly Row[] {
  const after = (message: Parameters<Started['hear']>[1]): readonly string[] => {
    const acceptor = started('acceptor');
    acceptor.hear(1, { type: 'Any', ballot: 1 });
    acceptor.hear(1, message);
    acceptor.hear(7, { type: 'Propose', value: 'y' });
    return castBy(acceptor);
  };
  return [
    row('V-FR-09', 'one vote in a fast ballot', ['1 x'], after({ type: 'Propose', value: 'x' })),
    row('V-FR-10', 'no vote in a fast ballot after a newer promise', [], after({ type: 'Prepare', ballot: 2 })),
  ];
}
