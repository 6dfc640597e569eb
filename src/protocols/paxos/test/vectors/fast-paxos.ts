import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type ProcessId, processId } from '../../../../kernel/ids';
import { toArray } from '../../../../kernel/vector';
import { perform } from '../../../../scenario/play';
import { alone } from '../../../shared/test/alone';
import { scriptOf } from '../../../shared/test/script';
import { entries } from '../../entries';
import { journeyOf } from '../../explain/story/parts';
import { pick } from '../../model/fast/picking';
import { fastPaxos } from '../../model/fast/protocol';
import { doFastMeet, namedSizes } from '../../model/fast/quorums';
import type { FastConfig } from '../../model/fast/state';
import { doMeet } from '../../model/quorums';
import { begun } from '../fast-fixture';

type Votes = readonly (string | null)[];
interface Row {
  readonly id: string;
}
/** What others say about Fast Paxos: Lamport's paper, and the specification of Fast Flexible Paxos. */
interface Vectors {
  readonly sizes: readonly (Row &
    Readonly<Record<'acceptors' | 'classic' | 'fast' | 'failures' | 'equal' | 'equalFailures', number>>)[];
  readonly picks: readonly (Row & {
    readonly acceptors: number;
    readonly fast: number;
    readonly votes: Votes;
    readonly least: number;
    /** Null: the proposer is free to choose. */
    readonly must: string | null;
  })[];
  readonly collisions: readonly (Row & {
    readonly votes: Votes;
    readonly heard: readonly number[];
    readonly chosen: string | null;
    readonly proposes: string;
  })[];
  readonly reports: readonly (Row & {
    readonly acceptors: number;
    readonly fast: number;
    readonly votes: Votes;
    readonly heard: readonly number[];
    readonly must: string | null;
  })[];
  readonly delays: readonly (Row & {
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

describe('fast paxos agrees with others', () => {
  it.each(vectors.sizes)('$id: the quorums of $acceptors acceptors', ({ acceptors, ...row }) => {
    const [majority, equal] = [namedSizes.majority(acceptors), namedSizes.equal(acceptors)];
    expect(majority).toEqual({ classic: row.classic, fast: row.fast });
    expect(equal).toEqual({ classic: row.equal, fast: row.equal });
    expect([acceptors - majority.fast, acceptors - equal.fast]).toEqual([row.failures, row.equalFailures]);
    // Both are as small as possible.
    for (const sizes of [majority, equal]) {
      const all = ids(acceptors);
      expect(doMeet({ type: 'fast', ballots: 1, ...sizes }, all) && doFastMeet(sizes, acceptors)).toBe(true);
    }
    expect(doFastMeet({ ...majority, fast: majority.fast - 1 }, acceptors)).toBe(false);
    expect(doFastMeet({ classic: equal.classic - 1, fast: equal.fast - 1 }, acceptors)).toBe(false);
  });

  it.each(vectors.picks)('$id: the value that may be chosen', ({ acceptors, fast, votes, least, must }) => {
    const picked = pick(votes.map(reportOf), fastQuorums(acceptors, fast), ids(acceptors));
    expect(picked?.least).toBe(least);
    expect(picked?.isForced ? picked.value : null).toBe(must);
  });

  it.each(vectors.reports)('$id: what a classic quorum reports', ({ acceptors, fast, votes, heard, must }) => {
    const reports = heard.map((i) => reportOf(votes[i - 1] ?? null));
    const picked = pick(reports, fastQuorums(acceptors, fast), ids(acceptors));
    expect(picked?.isForced ? picked.value : null).toBe(must);
  });

  const { config } = begun({}).setup;
  const started = (kind: 'proposer' | 'acceptor', id = config[`${kind}s`][0], more: Partial<FastConfig> = {}) =>
    alone(fastPaxos, { self: id ?? processId(0), kind, config: { ...config, ...more } });

  it.each(vectors.collisions)('$id: how the coordinator repairs a collision', ({ votes, heard, chosen, proposes }) => {
    const count = (value: string | null): number => votes.filter((each) => each === value).length;
    expect(votes.find((value) => count(value) >= config.quorums.fast) ?? null).toBe(chosen);
    const coordinator = started('proposer');
    coordinator.save();
    const [a1 = 0, a2 = 0, a3 = 0] = config.acceptors;
    for (const id of [a1, a2, a3]) coordinator.hear(id, { type: 'Promise', ballot: 1, accepted: null });
    expect(coordinator.sent().at(-1)?.[1]).toEqual({ type: 'Any', ballot: 1 });
    for (const i of heard)
      coordinator.hear(config.acceptors[i - 1] ?? 0, { type: 'Accepted', ballot: 1, value: votes[i - 1] ?? '' });
    expect(coordinator.sent()[0]?.[1]).toEqual({ type: 'Accept', ballot: 2, value: proposes });
    // After a crash, it must not use the ballot of the repair again.
    coordinator.restart();
    coordinator.ask({ type: 'propose', value: 'x' });
    coordinator.ring('retry');
    expect(coordinator.state().context.proposer.ballot).toBeGreaterThan(2);
  });

  /** The votes that an acceptor casts. */
  const castBy = (acceptor: ReturnType<typeof started>) => {
    acceptor.save();
    return acceptor.sent().flatMap(([, message]) => (message.type === 'Accepted' ? [message] : []));
  };

  it('V-FR-08: without a coordinator, acceptors that hear different votes can collide again', () => {
    const quorums = { ...config.quorums, ballots: 2 };
    const again = [
      ['x', 'x', 'y'],
      ['x', 'y', 'y'],
    ].map((values) => {
      const acceptor = started('acceptor', config.acceptors[0], { quorums, recovery: 'uncoordinated' });
      acceptor.hear(1, { type: 'Any', ballot: 1 });
      for (const [i, value] of values.entries())
        acceptor.hear(config.acceptors[i] ?? 0, { type: 'Accepted', ballot: 1, value });
      return castBy(acceptor)[0];
    });
    expect(again).toMatchObject([
      { ballot: 2, value: 'x' },
      { ballot: 2, value: 'y' },
    ]);
  });

  it('without a coordinator, an acceptor does not repair a ballot that is older than its promise', () => {
    const quorums = { ...config.quorums, ballots: 2 };
    const acceptor = started('acceptor', config.acceptors[0], { quorums, recovery: 'uncoordinated' });
    acceptor.hear(1, { type: 'Any', ballot: 1 });
    acceptor.hear(1, { type: 'Prepare', ballot: 3 });
    for (const [i, value] of ['x', 'x', 'y'].entries())
      acceptor.hear(config.acceptors[i] ?? 0, { type: 'Accepted', ballot: 1, value });
    expect(castBy(acceptor)).toEqual([]);
  });

  it.each([
    ['V-FR-09: an acceptor votes only once in a fast ballot', 1, 'x'],
    ['V-FR-10: an acceptor ignores a value for a ballot that is older than its promise', 2, null],
  ])('%s', (_, newest, expected) => {
    const acceptor = started('acceptor');
    acceptor.hear(1, { type: 'Any', ballot: 1 });
    if (newest === 1) acceptor.hear(1, { type: 'Propose', value: 'x' });
    else acceptor.hear(1, { type: 'Prepare', ballot: 2 });
    acceptor.hear(7, { type: 'Propose', value: 'y' });
    expect(new Set(castBy(acceptor).map(({ value }) => value))).toEqual(new Set(expected === null ? [] : [expected]));
  });

  it.each(vectors.delays)(
    '$id: $protocol with $config and $clients values',
    ({ protocol, config, clients, delays }) => {
      const setup = `protocol: ${protocol}\nacceptors: 3\nproposers: 3\ntiming: {latency: 5ms, disk: 1ms}\nconfig: ${config}`;
      const commands = [
        'run settled',
        'P2 propose x',
        ...(clients === 1 ? [] : ['cut P3 A1', 'cut P2 A3', 'P3 propose y']),
      ];
      const { trace } = perform(scriptOf(`---\n${setup}\n---\n${commands.join('\n')}\nrun settled\n`, entries));
      const learned = toArray(trace.milestones).find(({ milestone }) => milestone === 'learned');
      expect((learned && journeyOf(trace, learned.step)?.length) ?? 0).toBe(delays + 1);
    },
  );
});
