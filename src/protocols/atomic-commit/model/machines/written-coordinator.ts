import { initialContext } from '../../../shared/machine/context';
import { extended } from '../../../shared/machine/extended';
import { asGuards } from '../../../shared/machine/implementations';
import { firstCoordinator } from '../coordinator';
import { commitsAtTimeout } from '../written';
import { twoPhaseCoordinator, twoPhaseSetup } from './two-phase-coordinator';

const writtenSetup = twoPhaseSetup.extend({ guards: asGuards({ commitsAtTimeout }) });
type Config = Parameters<typeof writtenSetup.createMachine>[0];

/** The coordinator with the user's `decide`. It has one transition that no paper has: a commit when the votes are late. */
export const writtenCoordinator = writtenSetup.createMachine(
  extended<Config>(twoPhaseCoordinator.config, {
    context: ({ input }) => initialContext(firstCoordinator(input)),
    states: { waiting: { on: { votes: { guard: 'commitsAtTimeout', target: 'committing' } } } },
  }),
);
