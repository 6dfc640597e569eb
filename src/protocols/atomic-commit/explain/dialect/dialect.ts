import type { Dialect, Samples } from '../../../../engine/contract/dialect';
import { coordinatorNow } from '../../model/processes';
import { machineFor, threePhaseCommit, twoPhaseCommit } from '../../model/protocol';
import type { AtomicCommit } from '../../model/state';
import { threePhaseVariants, twoPhaseVariants } from '../../model/variants';
import { expectationForms, expectationReader } from './expectations';
import { facts } from './facts';
import { readRequest, requestVerbs, writeRequest } from './request-words';
import { isSettled } from './settled';
import { type Flavour, setupReader } from './setup-reader';
import { writeSetup } from './setup-writer';

const dialectOf = (flavour: Flavour, samples: Samples<AtomicCommit>): Dialect<AtomicCommit> => ({
  readSetup: setupReader(flavour),
  writeSetup,
  roles: { coordinator: coordinatorNow },
  readRequest,
  writeRequest,
  requests: requestVerbs,
  readExpectation: expectationReader(statesOf(flavour)),
  expectations: expectationForms,
  isSettled,
  facts,
  samples: { answer: 'VOTE', timer: 'votes', milestone: 'decided', ...samples },
});

export const statesOf = ({ variants }: Pick<Flavour, 'variants'>): readonly string[] => [
  ...new Set(
    variants.flatMap((variant) =>
      (['coordinator', 'participant'] as const).flatMap((kind) => Object.keys(machineFor(variant, kind).states)),
    ),
  ),
];

export const twoPhaseDialect = dialectOf(
  { protocol: twoPhaseCommit.id, variants: twoPhaseVariants, rules: twoPhaseCommit.rules },
  { message: 'COMMIT' },
);
export const threePhaseDialect = dialectOf(
  { protocol: threePhaseCommit.id, variants: threePhaseVariants, rules: threePhaseCommit.rules },
  { message: 'PreCommit' },
);
