import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Invariant } from '../../../../engine/kernel/protocol';
import type { Referee } from '../../../../engine/kernel/referee';
import { auditorOf, withFacts } from '../../../shared/audit';
import { isEnough } from '../is-enough';
import { hasVote, noVotes, type PastVotes, rivalOf, withVote } from '../votes';
import type { Decision, PaxosCommit, Vote } from './state';

const invariants: readonly Invariant[] = [
  { id: 'same-outcome', source: 'Gray and Lamport 2006, section 2, Consistency (TCConsistent)' },
  { id: 'all-were-prepared', source: 'Gray and Lamport 2006, section 2, Stability: commit only if all are prepared' },
  { id: 'one-value-an-instance', source: 'Gray and Lamport 2006, section 4: each instance chooses one value' },
];

interface Memory {
  readonly outcomes: readonly Decision[];
  /** By the place of the participant whose instance it is. */
  readonly votes: readonly PastVotes[];
}

interface Sight {
  readonly id: ProcessId;
  readonly memory: Memory;
  /** Only a vote on disk counts. A crash could erase any other, and then the participant could abort. */
  readonly isPrepared: boolean;
}

interface Deed {
  readonly decided: readonly Decision[];
  readonly voted: readonly (readonly [instance: number, Vote])[];
}

const referee: Referee<PaxosCommit, Memory, Sight, Deed> = {
  invariants,
  first: () => ({ outcomes: [], votes: [] }),
  remember(memory, { before, after: { disk }, effects }) {
    const decided: Decision[] = [];
    for (const effect of effects)
      if (effect.type === 'reach' && (effect.milestone === 'finished' || effect.milestone === 'decided'))
        decided.push(effect.facts.decision as Decision);
    if (decided.length === 0 && disk.votes === before.disk.votes) return [memory, null];
    const votes = [...memory.votes];
    const voted: Deed['voted'][number][] = [];
    for (const [i, vote] of disk.votes.entries()) {
      const known = votes[i] ?? noVotes;
      if (vote !== null && !hasVote(known, vote)) voted.push([i, vote]);
      votes[i] = vote === null ? known : withVote(known, vote);
    }
    const outcomes = [...new Set([...memory.outcomes, ...decided])];
    return [{ outcomes, votes }, decided.length + voted.length === 0 ? null : { decided, voted }];
  },
  see: ({ id, disk }, memory) => ({ id, memory, isPrepared: disk.vote === 'prepared' }),
  judge({ decided, voted }, { own, sights, setup: { config } }, reportAny) {
    const report = withFacts(reportAny, { process: own.id });
    const { participants } = config;
    for (const decision of decided) {
      if (sights.some(({ memory }) => memory.outcomes.some((other) => other !== decision)))
        report('same-outcome', { decision });
      const missing = sights.find(({ id, isPrepared }) => !isPrepared && participants.includes(id));
      if (decision === 'commit' && missing !== undefined) report('all-were-prepared', { missing: missing.id });
    }
    for (const [i, vote] of voted) {
      const voters = sights.map(({ id, memory }) => ({ id, votes: memory.votes[i] ?? noVotes }));
      if (rivalOf(voters, (ids) => isEnough(config, 'accept', ids), vote) !== null)
        report('one-value-an-instance', { participant: participants[i] ?? 0, value: vote.value });
    }
  },
};

export const auditor = auditorOf(referee);
