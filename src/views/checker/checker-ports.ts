import type { StartJob } from '../../findings/job';
import type { Model } from '../../kernel/model';
import type { Workshop } from '../../page/compare/second-run';

/** What the views of the checker need from the app. */
export interface Checker extends Workshop {
  readonly models: readonly Model[];
  readonly start: StartJob;
}
