/** In the order of the question sheet. */
export const topics = [
  ...(['basics', 'election', 'replication', 'recovery', 'faults', 'znodes', 'watches', 'sessions'] as const),
  ...(['consistency', 'recipes', 'operations', 'commit', 'raft', 'paxos'] as const),
];
export type Topic = (typeof topics)[number];
