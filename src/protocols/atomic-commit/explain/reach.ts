import type { Dialect } from '../../../engine/contract/dialect';
import type { Reach } from '../../../engine/contract/reach';
import { withReach } from '../../shared/reach';
import { threePhase, twoPhase } from '../check';
import type { AtomicCommit } from '../model/state';
import { threePhaseVariants, twoPhaseVariants } from '../model/variants';
import { statesOf, threePhaseDialect, twoPhaseDialect } from './dialect/dialect';
import type { Flavour } from './dialect/setup-reader';

const reachIn = ({ readExpectation }: Dialect<AtomicCommit>, variants: Flavour['variants']): Reach<AtomicCommit> => ({
  readExpectation,
  ofCluster: ['outcome'],
  ofProcess: [...statesOf({ variants }), 'log'],
  // Only a crash leads to the states of recovery and termination.
  needs: () => ({ bounds: { crashes: 1, restarts: 1 } }),
});

export const models = [
  withReach(twoPhase, reachIn(twoPhaseDialect, twoPhaseVariants)),
  withReach(threePhase, reachIn(threePhaseDialect, threePhaseVariants)),
];
