import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Referee } from '../../../../engine/kernel/referee';
import { milestoneOf } from '../../../../engine/kernel/run';
import { at, emptyVector, push, set, type Vector } from '../../../../engine/kernel/vector';
import { auditorOf, withFacts } from '../../../shared/audit';
import { isEnough } from '../is-enough';
import type { Proposal } from '../state';
import { findChosen, noVotes, type PastVotes, rivalOf, type Suffices, withVote } from '../votes';
import { slotsFrom } from './slots';
import type { MultiPaxos } from './state';

/** What a server has done in each slot, from slot 1. */
type Memory = Vector<Past>;
interface Past {
  readonly votes: PastVotes;
  /** The first value that it took for the chosen one. After disks were lost, two values can be chosen. */
  readonly believed: string | null;
}
const noPast: Past = { votes: noVotes, believed: null };
const pastOf = (memory: Memory, slot: number): Past => at(memory, slot - 1) ?? noPast;

interface Sight {
  readonly id: ProcessId;
  readonly memory: Memory;
}

/** A vote, or without a ballot: it takes this value for the chosen one. */
type Deed = readonly { readonly slot: number; readonly value: string; readonly ballot: number | null }[];

function withPast(memory: Memory, slot: number, past: Past): Memory {
  let long = memory;
  while (long.length < slot - 1) long = push(long, noPast);
  return long.length < slot ? push(long, past) : set(long, slot - 1, past);
}

function voted(memory: Memory, slot: number, vote: Proposal): Memory {
  const { votes, believed } = pastOf(memory, slot);
  return withPast(memory, slot, { votes: withVote(votes, vote), believed });
}

const referee: Referee<MultiPaxos, Memory, Sight, Deed> = {
  invariants: [
    { id: 'one-value-a-slot', source: 'Lamport 2001, section 3' },
    { id: 'same-log', source: 'Lamport 2001, section 3: all servers execute the same sequence' },
  ],
  first({ slots }) {
    let memory: Memory = emptyVector();
    for (const [slot, vote] of slotsFrom(slots, 1)) if (vote !== null) memory = voted(memory, slot, vote);
    return memory;
  },
  remember(known, { before, after, effects }) {
    let memory = known;
    const deed: Deed[number][] = [];
    for (const effect of effects) {
      const reached = milestoneOf(effect);
      if (reached?.milestone !== 'accepted') continue;
      const { facts } = reached;
      const vote = { slot: Number(facts.slot), value: String(facts.value), ballot: Number(facts.ballot) };
      memory = voted(memory, vote.slot, vote);
      deed.push(vote);
    }
    const [old, slots] = [before.state?.context.stable.slots, after.state?.context.stable.slots];
    for (const [slot, vote] of slots === undefined || slots === old ? [] : slotsFrom(slots, old?.open ?? 1)) {
      const { votes, believed } = pastOf(memory, slot);
      if (vote?.chosen !== true || vote.value === believed) continue;
      if (believed === null) memory = withPast(memory, slot, { votes, believed: vote.value });
      deed.push({ slot, value: vote.value, ballot: null });
    }
    return [memory, deed.length === 0 ? null : deed];
  },
  see: ({ id }, memory) => ({ id, memory }),
  judge(deed, { own, sights, setup }, reportAny) {
    const report = withFacts(reportAny, { process: own.id });
    const suffices: Suffices = (ids) => isEnough(setup.config, 'accept', ids);
    for (const { slot, value, ballot } of deed) {
      const voters = sights.map(({ id, memory }) => ({ id, votes: pastOf(memory, slot).votes }));
      // Two quorums can choose different values although no server has noticed it.
      const other = ballot === null ? null : rivalOf(voters, suffices, { ballot, value });
      if (other !== null) report('one-value-a-slot', { slot, value, other });
      if (ballot !== null) continue;
      const isDisputed = sights.some(({ memory }) => (pastOf(memory, slot).believed ?? value) !== value);
      if (isDisputed || findChosen(voters, suffices, (each) => each === value) === null)
        report('same-log', { slot, value });
    }
  },
};

export const auditor = auditorOf(referee);
