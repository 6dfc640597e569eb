import type { RuleId } from '../../../../engine/kernel/protocol';
import { rulesOf } from '../../../shared/rules';

/** PMS: Lamport 2001, "Paxos Made Simple". PSUM: Ongaro and Ousterhout 2013, the Paxos of the Raft user study. */
const safety = {
  'finishes-votes': 'PMS, section 3: the new leader executes phase 2 for the proposals that phase 1 has shown',
  'promise-for-all-slots': 'PMS, section 3: one prepare request for infinitely many instances',
  'keeps-promise': 'PMS, section 2.2, P1a',
  'chosen-by-ballot': 'PSUM: a follower marks only what it has accepted in the ballot of this leader',
  'quorums-meet': 'Howard, Malkhi, Spiegelman 2016: each quorum that promises meets each quorum that accepts',
} as const;
const decisions = {
  'fills-gaps': 'PMS, section 3: no-op commands',
  promises: 'PMS, section 2.2, phase 1b',
  refuses: 'PMS, section 2.2',
  accepts: 'PMS, section 2.2, phase 2b',
  'leader-silent': 'PSUM: leader election',
  'prepares-again': 'PMS, section 3: a separate instance of Paxos for each command',
  'quorum-promised': 'PMS, section 3',
  'quorum-accepted': 'PMS, section 2.1',
  'brings-up-to-date': 'PSUM: the Success request',
  'not-the-leader': 'PMS, section 3: clients send their commands to the leader',
} as const;

export type SafetyRule = keyof typeof safety;
export type MultiRule = SafetyRule | keyof typeof decisions;
export const rules = rulesOf(safety, decisions);

export const holds = (rulesOff: readonly RuleId[], rule: SafetyRule): boolean => !rulesOff.includes(rule);
