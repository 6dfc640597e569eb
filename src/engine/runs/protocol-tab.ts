/** A tab of Play. The page shows it before its package has loaded. */
export interface ProtocolTab {
  /** Short, and the same in every language. */
  readonly name: string;
  /** Its place in the row, which has another order than the course. */
  readonly place: number;
  /** A run of any of these belongs to the tab. The name stands for the first. */
  readonly protocols: readonly string[];
  /** The id of a shipped run with one successful request and no fault. */
  readonly healthyRun: string;
  /** The id of a shipped run for each other variant. */
  readonly variants: readonly string[];
}
