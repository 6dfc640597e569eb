import type { Bug, Rule, RuleId } from '../../../engine/kernel/protocol';
import { rulesOf } from '../../shared/rules';

/**
 * The rules of Raft and their sources. Sections and figures are from Ongaro's dissertation, "Consensus: Bridging Theory and
 * Practice" (2014).
 */
const safety = {
  'one-vote-a-term': 'section 3.4: a server votes for at most one candidate in a term',
  'vote-on-disk': 'figure 3.1: term and vote are on disk before the answer',
  'votes-of-this-term': 'appendix B (TLA+), DropStaleResponse: a candidate ignores answers from older terms',
  'newer-log-wins': 'section 3.6.1: no vote for a candidate with an older log',
  'entries-on-disk': 'figure 3.1: entries are on disk before the answer',
  'previous-entry-matches': 'section 3.5: the consistency check of AppendEntries',
  'cuts-only-conflicts': 'figure 3.1, AppendEntries, step 3',
  'match-what-was-sent':
    'appendix B (TLA+), HandleAppendEntriesRequest: matchIndex is prevLogIndex plus the number of entries',
  'commit-what-was-sent': 'figure 3.1, AppendEntries, step 5: the index of the last new entry is the limit',
  'commits-own-term': 'section 3.6.2 (Figure 8 of the paper): a leader counts copies only for entries of its own term',
  'changes-after-own-commit':
    'section 4.1, corrected on raft-dev (membership bug of 2015): no change of members before an entry of this term is committed',
  'one-change-at-a-time': 'section 4.1: one server at a time, and never two changes at once',
  'reads-confirm-leader': 'section 6.4, step 3: a majority answers a heartbeat first',
  'reads-after-own-commit': 'section 6.4, step 1: first an entry of this term is committed',
  'remembers-answers': 'section 6.3: the state machine remembers the last answer of each client',
  'sessions-in-snapshot': 'section 5.1: the snapshot contains what the state machine remembers of its clients',
} as const;

const decisions = {
  'vote-granted': 'figure 3.1, RequestVote',
  'vote-refused': 'section 3.6.1: the log of the candidate is older',
  'vote-given': 'section 3.4: the vote of this term is given',
  'leader-protected': 'section 4.2.3: a server that hears its leader ignores candidates',
  'lease-promised': 'section 6.4.1: a lease relies on no other leader being elected before it ends',
  'newer-term': 'section 3.3: a newer term turns everybody into a follower',
  'older-term': 'section 3.3: a request from an older term is refused',
  'leader-silent': 'section 3.4: the election timeout',
  'majority-voted': 'section 3.4',
  'transfer-ends': 'section 3.10: the leader aborts a transfer that takes about an election timeout',
  'transfer-withdrawn': 'section 3.10, as in etcd: a transfer to the leader itself aborts the one in progress',
  'majority-silent': 'section 6.2: a leader without a majority steps down',
  'entry-missing': 'section 3.5',
  'entries-taken': 'section 3.5',
  'looks-further-back': 'sections 3.5 and 4.2.1',
  'majority-has-entry': 'section 3.6.2',
  'not-the-leader': 'section 6.2: the server names the leader',
  'must-wait': 'sections 3.10, 4.1 and 4.2',
  'told-to-campaign': 'section 3.10',
  'snapshot-needed': 'section 5: the leader has dropped the entries that the follower needs',
  'snapshot-known': 'section 5: the follower has all of it',
  'newcomers-ready': 'section 4.2.1: the last round took less than an election timeout',
  'round-was-slow': 'section 4.2.1: another round, up to ten',
  'newcomers-given-up': 'figure 4.1, AddServer, step 2: no answer for an election timeout, or ten slow rounds',
  'command-executed': 'section 6.3: no answer to this number is stored',
  'answer-repeated': 'section 6.3: the command with this number is already executed',
  'session-expired': 'figure 6.1, ClientRequest: no session, or its answer is no longer stored',
} as const;

export type SafetyRule = keyof typeof safety;
export const safetyRules = Object.keys(safety) as readonly SafetyRule[];
export type RaftRule = SafetyRule | keyof typeof decisions;

const bugs: Readonly<Partial<Record<SafetyRule, readonly Bug[]>>> = {
  'commits-own-term': [{ name: 'Figure 8', textId: 'check.famous.figure-8' }],
  'changes-after-own-commit': [{ name: 'membership bug', textId: 'check.famous.membership-bug' }],
};

export const rules: readonly Rule[] = rulesOf(safety, decisions, bugs).map((rule) => ({
  ...rule,
  source: `Ongaro's dissertation, ${rule.source}`,
}));

export const holds = (rulesOff: readonly RuleId[], rule: SafetyRule): boolean => !rulesOff.includes(rule);
