/** The groups that scenarios name in their front matter, in the order of a course. */
export const groups: readonly string[] = ['paxos', 'fast-paxos', 'multi-paxos', 'paxos-commit', 'paxos-rules'];

/** The scenarios that come first in their groups, in this order. */
export const lessons: readonly string[] = [
  ...['paxos-one-value', 'paxos-acceptor-dies', 'paxos-majority-dies', 'paxos-must-propose'],
  ...['paxos-free-again', 'paxos-duel', 'paxos-back-off', 'paxos-main-proposer'],
  ...['multi-paxos-log', 'paxos-or-multi-paxos', 'paxos-commit-all-prepared'],
];
