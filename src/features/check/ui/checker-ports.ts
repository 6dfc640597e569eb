import type { Model } from '../../../engine/contract/model';
import type { StartJob } from '../../../engine/findings/job';
import type { Workshop } from '../../../state/page/compare/second-run';

/** What the views of the checker need from the app. */
export interface Checker extends Workshop {
  readonly models: readonly Model[];
  readonly start: StartJob;
}
