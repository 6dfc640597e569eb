import type { RuleId } from '../../../engine/kernel/protocol';
import { rulesOf } from '../../shared/rules';

/** Lamport 2001: "Paxos Made Simple", with the names of its requirements. Lamport 2006: "Fast Paxos". */
export const safety = {
  'keeps-promise': 'Lamport 2001, P1a: an acceptor accepts nothing older than what it has promised',
  'accepting-promises': 'Lamport 2006, section 2.2.1, phase 2b: a vote in a ballot is also a promise',
  'reports-accepted': 'Lamport 2001, section 2.2: the answer to a prepare request',
  'takes-newest-value': 'Lamport 2001, P2c: the value of the highest-numbered proposal among the responses',
  'quorums-meet': 'Howard, Malkhi, Spiegelman 2016: each quorum that promises meets each quorum that accepts',
  'promise-on-disk': 'Lamport 2001, section 2.5: an acceptor records its response before it sends it',
  'one-value-a-ballot': 'Lamport 2001, section 2.2: different proposals have different numbers',
} as const;

export const decisions = {
  promises: 'Lamport 2001, section 2.2, phase 1b',
  refuses: 'Lamport 2001, section 2.2: a hint, not needed for safety',
  accepts: 'Lamport 2001, section 2.2, phase 2b',
  'value-is-free': 'Lamport 2001, section 2.2, phase 2a: any value if nothing was reported',
  'quorum-accepted': 'Lamport 2001, section 2.1',
  'tries-again': 'Lamport 2001, section 2.4',
  'asks-main': 'Lamport 2001, section 2.4: the distinguished proposer',
} as const;

export type SafetyRule = keyof typeof safety;
export type PaxosRule = SafetyRule | keyof typeof decisions;

export const rules = rulesOf(safety, decisions);

export const holds = (rulesOff: readonly RuleId[], rule: SafetyRule): boolean => !rulesOff.includes(rule);
