import type { Tally } from '../../engine/contract/story';
import { together } from '../../engine/contract/together';
import { useWords } from '../../engine/i18n/use-words';
import { unordered } from '../../engine/kernel/agenda';
import type { ProcessId } from '../../engine/kernel/ids';
import type { Sentence } from '../../engine/kernel/sentence';
import { positionOf, processOf } from '../../engine/kernel/world';
import type { AnyWorld } from '../../engine/runs/any-trace';

/** Whether a process can answer the one that counts: it is up or starting, and the network between them is not cut. */
export function canAnswer(world: AnyWorld, id: ProcessId, by: Tally['by']): boolean {
  const isStarting = (): boolean => unordered(world.agenda).some((item) => item.type === 'boot' && item.process === id);
  if (processOf(world, id)?.status !== 'up' && !isStarting()) return false;
  if (by === 'nobody') return true;
  const [from, to] = [positionOf(world, id), positionOf(world, by)];
  return !world.links[from]?.[to]?.cut && !world.links[to]?.[from]?.cut;
}

/** The text behind a tally: why it cannot be full now, or what the protocol says about it. It can be empty. */
export function useQuorumNote(tally: Tally | null, world: AnyWorld): string {
  const t = useWords();
  if (tally === null) return '';
  const lacking = tally.quorums.flatMap(({ need, have, missing }) => {
    const unable = missing.filter(
      ({ id, refuses }) => (refuses && tally.by !== 'nobody') || !canAnswer(world, id, tally.by),
    );
    return have.length + missing.length - unable.length < need ? unable : [];
  });
  const [first, second] = together(lacking.map(({ why }) => why)).map(({ sentence }) => t(sentence));
  if (first !== undefined) return second === undefined ? first : `${first} ${second}`;
  return tally.note === null ? '' : t(tally.note);
}

/** Says what a majority is, if the tally needs exactly that. */
export function majorityOf(tally: Tally | null): Sentence | null {
  const [quorum, ...others] = tally?.quorums ?? [];
  if (quorum === undefined || others.length > 0) return null;
  const { need, hasNonVoters = false } = quorum;
  const of = quorum.have.length + quorum.missing.length;
  return of > 1 && need === Math.floor(of / 2) + 1
    ? { id: 'story.majority', values: { of, need, hasNonVoters } }
    : null;
}
