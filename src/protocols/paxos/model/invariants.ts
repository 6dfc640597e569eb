import type { ProcessId } from '../../../kernel/ids';
import { emptyMap } from '../../../kernel/persistent-map';
import type { Auditor, Invariant } from '../../../kernel/protocol';
import { actorOf, milestoneOf } from '../../../kernel/run';
import { type Audited, audited, type Report } from '../../shared/audit';
import { isQuorum, quorumsIn, type Voters, votersFor, withVoter } from './quorums';
import type { Paxos, Proposal } from './state';

export const invariants: readonly Invariant[] = [
  { id: 'one-value-chosen', source: 'Lamport 2001, section 2.1: only a single value is chosen' },
  { id: 'chosen-was-proposed', source: 'Lamport 2001, section 2.1: only a proposed value may be chosen' },
  { id: 'later-ballots-agree', source: 'Lamport 2001, P2b' },
  { id: 'learned-is-chosen', source: 'Lamport 2001, section 2.1: nobody learns a value that is not chosen' },
];

/** What the auditor remembers of a run. A value can be chosen before any process knows it. */
interface Ghost extends Audited {
  /** What clients have asked for. */
  readonly wanted: readonly string[];
  /** For each proposal, the acceptors that have had it on disk. */
  readonly votes: Voters;
  /** The first proposal that a quorum has accepted. */
  readonly chosen: Proposal | null;
  /** All chosen values. Correct Paxos has at most one. */
  readonly choices: readonly string[];
}

const keyOf = ({ ballot, value }: Proposal): string => `${ballot} ${value}`;

export const auditor: Auditor<Paxos> = {
  invariants,
  /** Somebody has proposed what is on the disks already. */
  begin({ processes, setup: { config } }): Ghost {
    const wanted = processes.flatMap(({ disk }) => disk.stable.accepted?.value ?? []);
    let ghost: Ghost = { wanted, votes: emptyMap(), chosen: null, choices: [], broken: [] };
    for (const { id, disk } of processes)
      if (disk.stable.accepted !== null && config.acceptors.includes(id))
        ghost = withVote(ghost, id, disk.stable.accepted, config, () => {});
    return ghost;
  },
  observe(known, _before, after, step) {
    const id = actorOf(step);
    if (id === null) return [known, []];
    const { occurrence } = step;
    return audited(known as Ghost, { process: id }, (report) => {
      let ghost = known as Ghost;
      if (occurrence.type === 'act' && occurrence.act.type === 'request' && occurrence.act.request.type === 'propose') {
        const { value } = occurrence.act.request;
        if (!ghost.wanted.includes(value)) ghost = { ...ghost, wanted: [...ghost.wanted, value] };
      }
      for (const effect of step.effects) {
        const reached = milestoneOf(effect);
        if (reached === null) continue;
        const [value, ballot] = [String(reached.facts.value), Number(reached.facts.ballot)];
        const { chosen } = ghost;
        if (reached.milestone === 'accepted')
          ghost = withVote(ghost, id, { ballot, value }, after.setup.config, report);
        // P2b fails as soon as a proposer sends another value, before a quorum can accept it.
        if (reached.milestone === 'proposed' && chosen !== null && ballot > chosen.ballot && value !== chosen.value)
          report('later-ballots-agree', { ballot, value, chosen: chosen.value });
        if (reached.milestone === 'learned' && !ghost.choices.includes(value))
          report('learned-is-chosen', { value, chosen: chosen?.value ?? null });
      }
      return ghost;
    });
  },
};

/** Adds a vote. A value is chosen with the vote that completes a quorum, even if no process has counted it yet. */
function withVote(
  ghost: Ghost,
  id: ProcessId,
  vote: Proposal,
  { quorums, acceptors }: Paxos['config'],
  report: Report,
): Ghost {
  const { value } = vote;
  const votes = withVoter(ghost.votes, keyOf(vote), id);
  const chosen = ghost.chosen ?? vote;
  if (!isQuorum(quorumsIn(quorums, vote.ballot), acceptors, 'accept', votersFor(votes, keyOf(vote))))
    return { ...ghost, votes };
  if (chosen.value !== value) report('one-value-chosen', { value, ballot: vote.ballot, chosen: chosen.value });
  if (!ghost.wanted.includes(value)) report('chosen-was-proposed', { value });
  return { ...ghost, votes, chosen, choices: [...new Set([...ghost.choices, value])] };
}
