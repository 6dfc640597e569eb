import type { StartJob } from '../../findings/job';
import type { Model } from '../../kernel/model';
import type { Tool } from '../../kernel/search-hints';
import type { Workshop } from '../../page/compare/second-run';

/** What the views of the checker need from the app. */
export interface Checker extends Workshop {
  readonly models: readonly Model[];
  /** Dialogs that stand among its own tabs. */
  readonly tabs: readonly Pick<Tool, 'id' | 'labelId'>[];
  readonly start: StartJob;
}
