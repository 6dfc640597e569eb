import type { RuleId } from '../../../../engine/kernel/protocol';
import { rulesOf } from '../../../shared/rules';

/** GL: Gray and Lamport 2006, "Consensus on Transaction Commit". The names in brackets are those of its specification. */
const safety = {
  'vote-on-disk': 'GL, section 3.1: a resource manager records that it is prepared before it says so',
  'needs-all-prepared': 'GL, section 4.1: commit only if every instance has chosen Prepared (Decide)',
  'free-is-aborted': 'GL, section 4.1: the leader proposes Aborted for an instance without a vote (Phase2a)',
  'takes-newest-value': 'GL, section 4.1: otherwise the value of the highest ballot that was reported (Phase2a)',
  'reports-accepted': 'GL, section 4.1: phase 1b has the last vote of the acceptor (Phase1b)',
  'keeps-promise': 'GL, section 4.1: an acceptor ignores ballots older than the last one it has seen (Phase2b)',
  'quorums-meet': 'GL, section 4.1: any two majorities have a member in common. Other quorums must meet too',
  'accepted-on-disk': 'GL, section 4.2: an acceptor writes to stable storage before it answers',
} as const;

const decisions = {
  promises: 'GL, section 4.1 (Phase1b)',
  refuses: 'GL, section 4.1: a hint, not needed for safety',
  accepts: 'GL, section 4.1 (Phase2b)',
  'tries-again': 'GL, section 4.1: a leader needs a ballot that nobody has used',
  votes: 'GL, section 4.2 (RMPrepare, RMChooseToAbort)',
  'finds-all-votes': 'GL, section 4.1 (Phase2a)',
  'asks-next-leader': 'GL, section 4.2: any process can lead a later ballot',
  'everything-chosen': 'GL, section 4.1 (Decide)',
} as const;

export type SafetyRule = keyof typeof safety;
export type CommitRule = SafetyRule | keyof typeof decisions;
export const rules = rulesOf(safety, decisions);

export const holds = (rulesOff: readonly RuleId[], rule: SafetyRule): boolean => !rulesOff.includes(rule);
