/** Limits of reading logs. A plain file can have any size. */
export const logLimits = {
  /** Characters in a line. A paste that has lost its line breaks is one line. */
  line: 1_000_000,
  /** Bytes that a `.gz` file unpacks to. ZooKeeper starts a new file after 256 MB. */
  unpacked: 300_000_000,
  /** Real logs shrink to a hundredth at best. A file that grows more than this is refused after its first megabytes. */
  growth: 500,
  /** Events in memory. With more, the oldest ones are dropped. */
  events: 40_000,
  /** Prefixes in one file, such as the names of pods. */
  sources: 100,
  /** Servers on the stage, and servers whose clocks are compared. */
  servers: 25,
  /** Lines that prove one sentence. */
  proof: 20,
  /** Characters of an alarm that are read, and that are quoted. */
  record: 8_000,
  quote: 1_000,
  /** Different alarms of one level in memory: in all, and with one prefix in one file. */
  series: 2_000,
  seriesOfSource: 200,
  /** Addresses that are kept of alarms which differ in nothing else. */
  addresses: 10,
  /** Repeats of one fatal line in the history, besides the last. */
  recurrences: 20,
  /** Groups of alarms in a report. */
  groups: 20,
  /** Steps of a run on the stage. */
  steps: 5_000,
} as const;
