import assert from 'node:assert/strict';
import { expect, it } from 'vitest';
import { explained, numbered } from '../../../../test/explained';
import { booted } from '../../../engine/contract/answers';
import { diceOf } from '../../../engine/kernel/dice';
import { begin } from '../../../engine/kernel/run';
import type { Setup } from '../../../engine/kernel/world';
import { majoritiesOf, subsetsOf } from '../../shared/test/answers';
import { answers } from '../explain/answers/basic';
import { paxos } from '../model/protocol';
import type { Paxos, Proposal } from '../model/state';
import { setupOf } from './setup-fixture';

// "Paxos Made Simple", section 2.2, slow and obvious.

type Votes = readonly (Proposal | null)[];

const values = ['', '9', '10'];
const nameOf = (i: number): string => `A${i + 1}`;
const keyOf = (votes: Votes): string =>
  votes
    .map((vote) => (vote ? `${vote.ballot}:${vote.value}` : '-'))
    .sort()
    .join(' ');

/** P2c. Null if the proposer is free. */
const forcedBy = (reports: Votes): string | null =>
  reports.find((vote) => vote && reports.every((other) => !other || other.ballot <= vote.ballot))?.value ?? null;

/** All states in which each ballot has had one of the values that `choicesIn` allows. */
function statesAfter(
  acceptors: number,
  ballots: number,
  choicesIn: (votes: Votes) => readonly string[],
): Map<string, Votes> {
  const empty: Votes = Array(acceptors).fill(null);
  const states = new Map([[keyOf(empty), empty]]);
  const subsets = subsetsOf([...empty.keys()]);
  for (let ballot = 1; ballot <= ballots; ballot++)
    for (const votes of [...states.values()])
      for (const value of new Set(choicesIn(votes)))
        for (const accepting of subsets) {
          const next = votes.map((vote, i) => (accepting.includes(i) ? { ballot, value } : vote));
          states.set(keyOf(next), next);
        }
  return states;
}

function setupWithVotes(votes: Votes): Setup<Paxos> {
  const setup = setupOf([1, votes.length, 0]);
  const processes = setup.processes.map((each, i) => {
    const accepted = votes[i - 1] ?? null;
    return { ...each, stable: { ...each.stable, accepted, promised: accepted?.ballot ?? 0 } };
  });
  return { ...setup, processes };
}

/** Throws if the ballots of a Yes break a rule, or leave other votes. */
function checkedVerdict(votes: Votes): string {
  const setup = setupWithVotes(votes);
  if (answers.impossible(setup).length > 0) return 'no';
  const origin = answers.origin(setup, null);
  if (origin.verdict !== 'yes') return origin.verdict;
  let now: Votes = votes.map(() => null);
  for (const { ballot, value, promised, accepted } of origin.steps.map(({ facts }) => facts)) {
    const reports = now.filter((_, i) => promised.includes(nameOf(i)));
    assert(2 * reports.length > now.length && now.every((vote) => (vote?.ballot ?? 0) < ballot));
    assert.equal(forcedBy(reports) ?? value, value);
    now = now.map((vote, i) => (accepted.includes(nameOf(i)) ? { ballot, value } : vote));
  }
  assert.deepEqual(now, votes);
  return 'yes';
}

it.each([
  [1, 3],
  [2, 4],
  [3, 11],
  [4, 6],
  [5, 6],
])('agrees with all runs of %i acceptors and %i ballots', (acceptors, ballots) => {
  const possible = statesAfter(acceptors, ballots, (votes) =>
    majoritiesOf(votes).flatMap((reports) => forcedBy(reports) ?? values),
  );
  const wrong = [...statesAfter(acceptors, ballots, () => values)].filter(
    ([key, votes]) => checkedVerdict(votes) !== (possible.has(key) ? 'yes' : 'no'),
  );
  expect(wrong.map(([key]) => key)).toEqual([]);
});

it('names the chosen value, and the value of each majority, as their definitions do', () => {
  const dice = diceOf(1, 'votes');
  for (let left = 400; left > 0; left--) {
    const proposals = [2, 9, 10, 100].map((ballot) => ({ ballot, value: dice.pick(values) }));
    const votes = Array.from({ length: dice.number(1, 6) }, () => dice.pick([null, ...proposals]));
    const majorities = majoritiesOf([...votes.keys()]);
    const chosen = proposals.find((each) => majorities.some((set) => set.every((i) => votes[i] === each)));
    const { held, quorums } = answers.ask(booted(begin(paxos, setupWithVotes(votes))).head.world).facts;
    expect(held).toEqual(
      chosen ? { ...chosen, by: votes.flatMap((vote, i) => (vote === chosen ? nameOf(i) : [])) } : null,
    );
    expect(quorums).toEqual(
      majorities
        .filter((set) => 2 * (set.length - 1) <= votes.length)
        .sort()
        .map((set) => ({ acceptors: set.map(nameOf), value: forcedBy(set.map((i) => votes[i])) })),
    );
  }
});

it('gives each slot of Multi-Paxos the answers of Basic Paxos', async () => {
  const dice = diceOf(1, 'slots');
  const explain = (protocol: string, disks: readonly unknown[]) =>
    explained({
      protocol,
      acceptors: 3,
      disks: numbered(
        'A',
        disks.map((accepted) => ({ accepted })),
      ),
    });
  for (let left = 20; left > 0; left--) {
    const slots = [1, 2].map(() => {
      const proposals = [9, 10].map((ballot) => ({ ballot, value: dice.pick(values) }));
      return [dice.pick(proposals), dice.pick([null, ...proposals]), dice.pick([null, ...proposals])];
    });
    const multi = await explain(
      'multi-paxos',
      [0, 1, 2].map((i) =>
        Object.fromEntries(slots.flatMap((votes, slot) => (votes[i] ? [[slot + 1, votes[i]]] : []))),
      ),
    );
    const basic = await Promise.all(slots.map((votes) => explain('paxos', votes)));
    expect(multi).toMatchObject({ slots: basic.map(({ held, quorums }, i) => ({ slot: i + 1, held, quorums })) });
  }
});
