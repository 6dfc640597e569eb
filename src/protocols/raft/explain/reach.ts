import type { Bounds } from '../../../engine/contract/model';
import type { Needs, Wanted } from '../../../engine/contract/reach';
import type { Seen } from '../../../engine/kernel/referee';
import type { Setup } from '../../../engine/kernel/world';
import { about, highestIn, upTo, withReach } from '../../shared/reach';
import { model } from '../check';
import type { Raft } from '../model/state';
import { readExpectation, states } from './dialect/expectations';

/** Timeouts can come at any moment, so no goal needs a fault. Each change of a role can take a term, and each new entry a write. */
function needs(goals: readonly Wanted[], _: Setup<Raft>, { terms = 0 }: Bounds['growth']): Needs<Raft> {
  const highest = goals.reduce(
    (last, goal) => Math.max(last + Number(changesRole(goal, last > terms)), highestIn([goal])),
    terms,
  );
  const entries = about(goals, 'log').flatMap(({ rest }) =>
    rest.flatMap((term, i) => (Number(term) > terms ? `${i} ${term}` : [])),
  );
  return {
    requests: upTo(new Set(entries).size).map((value) => ({
      to: null,
      request: { type: 'set', key: 'x', value: String(value) },
    })),
    bounds: { growth: { terms: Math.max(1, highest - terms) } },
  };
}

/** All servers begin as followers. */
const changesRole = ({ word }: Wanted, isLater: boolean): boolean =>
  word === 'leader' || word === 'candidate' || (isLater && ['follower', 'precandidate', 'no'].includes(word));

/** A follower can lead only in a later term. */
const isLost = ({ word }: Wanted, { state, disk }: Seen<Raft>, { terms = 0 }: Bounds['growth']): boolean =>
  word === 'leader' && state?.value === 'follower' && disk.term >= terms;

export const models = [
  withReach(model, {
    readExpectation,
    ofCluster: ['leader', 'no', 'term'],
    ofProcess: [...states, 'term', 'log'],
    needs,
    isLost,
    batch: {
      words: ['log'],
      sizeIn: ({ config }) => config.batch,
      withOneEntry: (setup) => ({ ...setup, config: { ...setup.config, batch: 1 } }),
    },
  }),
];
