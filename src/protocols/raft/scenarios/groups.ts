/** The groups that scenarios name in their front matter, in the order of a course. */
export const groups: readonly string[] = ['raft', 'raft-rules'];

/** The scenarios that come first in their groups, in this order. */
export const lessons: readonly string[] = [
  ...['raft-election', 'raft-split-vote', 'raft-voting', 'raft-replication', 'raft-log-repair'],
  ...['raft-split-brain', 'raft-leader-completeness', 'raft-figure-8', 'raft-old-entry-saved'],
  ...['raft-commit', 'raft-same-crash', 'raft-or-multi-paxos', 'raft-stale-read', 'raft-retry'],
  ...['raft-snapshot', 'raft-pre-vote', 'raft-transfer', 'raft-new-server', 'raft-empty-voter'],
];
