import type { RuleId } from '../../../../engine/kernel/protocol';
import { rulesOf } from '../../../shared/rules';
import { decisions, safety } from '../rules';

/** Lamport 2006: "Fast Paxos", with the names of its requirements. All rules of Paxos apply too. */
const fastSafety = {
  ...safety,
  'one-vote-a-ballot': 'Lamport 2006: an acceptor casts at most one vote in each round',
  'takes-possible-value': 'Lamport 2006, O4: the coordinator picks the value that a fast quorum may have chosen',
  'fast-quorums-meet': 'Lamport 2006, Fast Quorum Requirement: two fast quorums and any other quorum meet',
} as const;

const fastDecisions = {
  ...decisions,
  'opens-ballot': 'Lamport 2006: the coordinator sends “any” if phase 1 has shown no vote',
  'takes-first-value': 'Lamport 2006: an acceptor treats the message of a proposer like one of phase 2a',
  'votes-are-promises': 'Lamport 2006, collision recovery: a vote of round i is also a phase 1b message of round i + 1',
} as const;

export type SafetyRule = keyof typeof fastSafety;
export type FastRule = SafetyRule | keyof typeof fastDecisions;
export const rules = rulesOf(fastSafety, fastDecisions);

export const holds = (rulesOff: readonly RuleId[], rule: SafetyRule): boolean => !rulesOff.includes(rule);
