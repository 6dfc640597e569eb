import { processId } from '../../../../engine/kernel/ids';
import { toArray } from '../../../../engine/kernel/vector';
import { isQuorum } from '../../model/quorum-verifier';
import { createMany, ensembleOf, openSession, outcomeOf, settle, startTogether } from './ensemble';
import { configOf } from './machine-driver';
import { leaderOf } from './observation';
import { paths } from './rejoin';
import type { Row } from './report';
import { vector } from './vectors';

const has = (fields: Readonly<Record<string, unknown>>, sids: readonly number[]): boolean =>
  isQuorum(configOf(fields), sids.map(processId));

const five = { servers: [1, 2, 3, 4, 5] };
const observed = { servers: [1, 2, 3], observers: [4, 5] };
const groups = [
  [1, 2, 3],
  [4, 5],
];
const weights = { 1: 1, 2: 1, 3: 1, 4: 0, 5: 0 };
const weighted = { ...five, config: { groups, weights } };

/** Clients send many requests to an ensemble in which two servers have no weight. */
function hammer(): unknown {
  const config = {
    voters: [1, 2, 3, 4, 5],
    observers: [],
    tickTime: 500,
    initLimit: 10,
    syncLimit: 5,
    groups: { 1: [1, 2, 3], 2: [4, 5] },
    weights,
  };
  const begun = settle(startTogether(ensembleOf(config, { seed: 1 })));
  const run = [1, 2, 3, 4, 5].reduce(
    (trace, sid) => createMany(openSession(trace, sid), sid, paths(`by-${sid}-`, 10)),
    begun,
  );
  const answers = toArray(run.head.world.requests).map(({ id }) => outcomeOf(run, id)?.error ?? null);
  return {
    leads: (leaderOf(run) ?? 9) <= 3,
    asked: answers.length,
    refused: answers.filter((error) => error !== null).length,
  };
}

export const quorumVectors: readonly Row[] = [
  vector('B01', 'two of five', false, () => has(five, [1, 2])),
  vector('B02', 'two of five and a stranger', false, () => has(five, [1, 2, 6])),
  vector('B04', 'one of three voters', false, () => has(observed, [1])),
  vector('B05', 'one of three voters, with observers, and with a stranger', [false, false], () => [
    has(observed, [1, 4, 5]),
    has(observed, [1, 4, 5, 6]),
  ]),
  vector('B07', 'an ensemble with servers without weight serves', { leads: true, asked: 55, refused: 0 }, hammer),
  vector('B08', 'groups of which one weighs nothing', [true, false, false], () => [
    has(weighted, [1, 2]),
    has(weighted, [1, 4, 5]),
    has(weighted, [4, 5]),
  ]),
  vector('B10', 'observers alone', false, () => has(observed, [4, 5])),
];
