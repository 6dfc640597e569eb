import { runLimits } from '../kernel/limits';
import { maxBranches, maxBreakpoints } from '../runs/limits';

/** Limits of saved runs and links. The page rejects a run that exceeds one. It never shortens it. */
export const limits = {
  branches: maxBranches,
  /** All branches together. */
  acts: 5_000,
  /** One branch. */
  steps: runLimits.steps,
  /** Steps that the page must replay to open the run, in all branches together. */
  madeSteps: 500_000,
  /** Characters of a saved run as JSON. The page does not unpack a link beyond this. */
  characters: 1_000_000,
  /** Characters after `#run=`. */
  link: 100_000,
  /** Some programs cut off longer links. */
  comfortableLink: 2_000,
  /** Names of branches, scenarios and engine versions. */
  name: 200,
  notes: 500,
  breakpoints: maxBreakpoints,
  /** Virtual time in microseconds: about a hundred days. */
  instant: 10_000_000_000_000,
} as const;
