import type { Story } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { actorOf, worldAfter, worldAt } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { slice } from '../../../../engine/kernel/vector';
import { isRunning, type World } from '../../../../engine/kernel/world';
import { story as commitStory } from '../../explain/commit/story';
import { story as fastStory } from '../../explain/fast/story';
import { story as multiStory } from '../../explain/multi/story';
import { story } from '../../explain/story/story';
import type { CommitStable, PaxosCommit } from '../../model/commit/state';
import { votesFrom } from '../../model/multi/slots';
import type { MultiPaxos } from '../../model/multi/state';
import { isQuorum, quorumsIn } from '../../model/quorums';
import type { PaxosConfig, Stable } from '../../model/state';

interface Vote {
  readonly slot: number;
  readonly ballot: number;
  readonly value: string;
}
interface Checked<P extends ProtocolTypes> {
  readonly story: Story<P>;
  readonly votesOf: (stable: P['stable']) => readonly Vote[];
  /** The value that a cell shows. */
  readonly valueOf: (label: string) => string;
  readonly isQuorum: (config: P['config'], ballot: number, have: readonly ProcessId[]) => boolean;
}
const keyOf = ({ slot, ballot, value }: Vote): string => JSON.stringify([slot, ballot, value]);

/**
 * The cards must show a value as chosen if and only if a quorum has accepted it in one ballot.
 * Compares them with the history of a run after each step. The history has every vote that a disk has saved. It comes from the
 * writes, because one write can replace another that still waits.
 */
export function wrongCards<P extends ProtocolTypes>(run: Trace<P>, checked: Checked<P>): readonly string[] {
  const voters = new Map<string, Set<ProcessId>>();
  const chosen = new Set<string>();
  const unsaved = new Map<ProcessId, P['stable'][]>();
  const wrong: string[] = [];
  let world: World<P> = worldAt(run, -1);
  for (const step of slice(run.steps)) {
    world = worldAfter(run, world, step);
    const actor = actorOf(step);
    for (const effect of step.effects)
      if (effect.type === 'persist' && actor !== null)
        unsaved.set(actor, [...(unsaved.get(actor) ?? []), effect.stable]);
    for (const member of world.processes) {
      const writes = unsaved.get(member.id) ?? [];
      const now = writes.length === 0 ? '' : JSON.stringify(member.disk.stable);
      const count = writes.findIndex((stable) => JSON.stringify(stable) === now) + 1;
      for (const vote of writes.slice(0, count).flatMap(checked.votesOf)) {
        const by = voters.get(keyOf(vote)) ?? new Set();
        voters.set(keyOf(vote), by.add(member.id));
        if (checked.isQuorum(world.setup.config, vote.ballot, [...by])) chosen.add(`${vote.slot} ${vote.value}`);
      }
      unsaved.set(member.id, isRunning(member) ? writes.slice(count) : []);
    }
    for (const member of world.processes)
      for (const { slot, label, committed, where } of checked.story.place(member, world).cells) {
        const isChosen = chosen.has(`${slot} ${checked.valueOf(label)}`);
        if (where !== 'missing' && committed !== (isChosen && where === 'disk'))
          wrong.push(`step ${step.index}: ${member.id} ${slot} is chosen: ${isChosen}`);
      }
  }
  return wrong;
}

const basic = {
  votesOf: ({ accepted }: Stable) => (accepted === null ? [] : [{ slot: 0, ...accepted }]),
  valueOf: (label: string) => label.replace(/^\d+: /, ''),
  isQuorum: ({ quorums, acceptors }: PaxosConfig, ballot: number, have: readonly ProcessId[]) =>
    isQuorum(quorumsIn(quorums, ballot), acceptors, 'accept', have),
};
const commit: Checked<PaxosCommit> = {
  story: commitStory,
  votesOf: ({ votes }: CommitStable) => votes.flatMap((vote, slot) => (vote === null ? [] : [{ slot, ...vote }])),
  valueOf: (label) => (label.includes('✗') ? 'aborted' : 'prepared'),
  isQuorum: ({ quorums, acceptors }, _, have) => isQuorum(quorums, acceptors, 'accept', have),
};
const multi: Checked<MultiPaxos> = {
  story: multiStory,
  // A server can also hear that a value is chosen. That is no vote.
  votesOf: ({ slots }) =>
    votesFrom(slots, 1).flatMap((vote, slot) => (vote === null || vote.chosen ? [] : [{ slot, ...vote }])),
  valueOf: (label) => label,
  isQuorum: ({ quorums, acceptors }, _, have) =>
    isQuorum(
      quorums,
      acceptors,
      'accept',
      acceptors.filter((id) => have.includes(id)),
    ),
};

export const cardsOf = { paxos: { ...basic, story }, fast: { ...basic, story: fastStory }, commit, multi };
