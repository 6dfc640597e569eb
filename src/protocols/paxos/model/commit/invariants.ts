import type { ProcessId } from '../../../../kernel/ids';
import type { Auditor, Invariant } from '../../../../kernel/protocol';
import { actorOf } from '../../../../kernel/run';
import { processOf } from '../../../../kernel/world';
import { type Audited, audited } from '../../../shared/audit';
import { isEnough } from '../is-enough';
import type { Decision, PaxosCommit, Vote } from './state';

export const invariants: readonly Invariant[] = [
  { id: 'same-outcome', source: 'Gray and Lamport 2006, section 2, Consistency (TCConsistent)' },
  { id: 'all-were-prepared', source: 'Gray and Lamport 2006, section 2, Stability: commit only if all are prepared' },
  { id: 'one-value-an-instance', source: 'Gray and Lamport 2006, section 4: each instance chooses one value' },
];

/** What the auditor remembers of a run. The outcomes and votes of dead processes count too. */
interface Ghost extends Audited {
  readonly outcomes: readonly Decision[];
  /** By participant, ballot and value: the acceptors that have had this vote on disk. */
  readonly voters: Readonly<Record<string, readonly ProcessId[]>>;
  /** By participant: the first chosen value. */
  readonly chosen: Readonly<Record<number, Vote['value']>>;
}

export const auditor: Auditor<PaxosCommit> = {
  invariants,
  begin: (): Ghost => ({ outcomes: [], voters: {}, chosen: {}, broken: [] }),
  observe(known, before, after, step) {
    const id = actorOf(step);
    const [old, now] = id === null ? [] : [before, after].map((world) => processOf(world, id));
    if (id === null || now === undefined) return [known, []];
    const decided = step.effects.flatMap((effect) =>
      effect.type === 'reach' && (effect.milestone === 'finished' || effect.milestone === 'decided')
        ? [effect.facts.decision as Decision]
        : [],
    );
    const { votes } = now.disk.stable;
    if (decided.length === 0 && votes === old?.disk.stable.votes) return [known, []];
    return audited(known as Ghost, { process: id }, (report) => {
      let ghost = known as Ghost;
      const { config } = after.setup;
      const { participants } = config;
      for (const decision of decided) {
        if (ghost.outcomes.some((other) => other !== decision)) report('same-outcome', { decision });
        ghost = { ...ghost, outcomes: [...new Set([...ghost.outcomes, decision])] };
        // Only a vote on disk counts. A crash could erase any other, and then the participant could abort.
        const missing = participants.find((each) => processOf(after, each)?.disk.stable.vote !== 'prepared');
        if (decision === 'commit' && missing !== undefined) report('all-were-prepared', { missing });
      }
      for (const [i, vote] of votes.entries()) {
        if (vote === null) continue;
        const key = `${i} ${vote.ballot} ${vote.value}`;
        const by = ghost.voters[key] ?? [];
        if (by.includes(id)) continue;
        ghost = { ...ghost, voters: { ...ghost.voters, [key]: [...by, id] } };
        if (!isEnough(config, 'accept', [...by, id])) continue;
        const first = ghost.chosen[i] ?? vote.value;
        if (first !== vote.value)
          report('one-value-an-instance', { participant: participants[i] ?? 0, value: vote.value });
        ghost = { ...ghost, chosen: { ...ghost.chosen, [i]: first } };
      }
      return ghost;
    });
  },
};
