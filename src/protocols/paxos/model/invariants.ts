import type { Invariant } from '../../../engine/kernel/protocol';
import type { Referee } from '../../../engine/kernel/referee';
import { milestoneOf } from '../../../engine/kernel/run';
import { slice } from '../../../engine/kernel/vector';
import type { World } from '../../../engine/kernel/world';
import { auditorOf, withFacts } from '../../shared/audit';
import { isQuorum, quorumsIn } from './quorums';
import type { Paxos, Proposal } from './state';
import { findChosen, isChosen, noVotes, type PastVotes, rivalOf, type Suffices, type Voter, withVote } from './votes';

const invariants: readonly Invariant[] = [
  { id: 'one-value-chosen', source: 'Lamport 2001, section 2.1: only a single value is chosen' },
  { id: 'chosen-was-proposed', source: 'Lamport 2001, section 2.1: only a proposed value may be chosen' },
  { id: 'later-ballots-agree', source: 'Lamport 2001, P2b' },
  { id: 'learned-is-chosen', source: 'Lamport 2001, section 2.1: nobody learns a value that is not chosen' },
];

/** A process has accepted, proposed or learned a value. */
type Deed = readonly (Proposal & { readonly milestone: string })[];
const milestones: readonly string[] = ['accepted', 'proposed', 'learned'];

const referee: Referee<Paxos, PastVotes, Voter, Deed> = {
  invariants,
  first: ({ accepted }) => (accepted === null ? noVotes : withVote(noVotes, accepted)),
  remember(votes, { effects }) {
    const deed: Deed[number][] = [];
    for (const effect of effects) {
      const reached = milestoneOf(effect);
      if (reached === null || !milestones.includes(reached.milestone)) continue;
      const { milestone, facts } = reached;
      deed.push({ milestone, value: String(facts.value), ballot: Number(facts.ballot ?? 0) });
    }
    if (deed.length === 0) return [votes, null];
    return [deed.filter(({ milestone }) => milestone === 'accepted').reduce(withVote, votes), deed];
  },
  see: ({ id }, votes) => ({ id, votes }),
  judge(deed, { own, sights, setup, requests }, reportAny) {
    const report = withFacts(reportAny, { process: own.id });
    const { quorums, acceptors } = setup.config;
    const voters = sights.filter(({ id }) => acceptors.includes(id));
    const suffices: Suffices = (ids, ballot) => isQuorum(quorumsIn(quorums, ballot), acceptors, 'accept', ids);
    // Somebody has proposed what is on the disks already.
    const isWanted = (value: string): boolean =>
      setup.processes.some(({ stable }) => stable.accepted?.value === value) || hasProposal(requests, value);
    for (const { milestone, ballot, value } of deed) {
      if (milestone === 'accepted') {
        const chosen = rivalOf(voters, suffices, { ballot, value });
        if (chosen !== null) report('one-value-chosen', { value, ballot, chosen });
        if (!isWanted(value) && isChosen(voters, suffices, { ballot, value })) report('chosen-was-proposed', { value });
      } else if (milestone === 'proposed') {
        // P2b fails as soon as a proposer sends another value, before a quorum can accept it.
        const chosen = findChosen(voters, suffices, (other) => other !== value, ballot);
        if (chosen !== null) report('later-ballots-agree', { ballot, value, chosen: chosen.value });
      } else if (findChosen(voters, suffices, (other) => other === value) === null)
        report('learned-is-chosen', { value, chosen: findChosen(voters, suffices, () => true)?.value ?? null });
    }
  },
};

function hasProposal(requests: World<Paxos>['requests'], value: string): boolean {
  for (const { request } of slice(requests)) if (request.type === 'propose' && request.value === value) return true;
  return false;
}

export const auditor = auditorOf(referee);
