/** Limits of a scenario or a question. They keep the time and the memory of reading small. */
export const scenarioLimits = {
  /** The size of a file. */
  bytes: 1_048_576,
  /** Levels of maps and lists in front matter. */
  nesting: 32,
} as const;
