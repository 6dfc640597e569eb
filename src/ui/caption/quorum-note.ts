import { useWords } from '../../engine/i18n/use-words';
import { unordered } from '../../engine/kernel/agenda';
import type { ProcessId } from '../../engine/kernel/ids';
import type { Tally } from '../../engine/kernel/story';
import { together } from '../../engine/kernel/together';
import { positionOf, processOf } from '../../engine/kernel/world';
import type { AnyWorld } from '../../engine/runs/any-trace';
import type { Term } from './first-uses';

/** Whether a process can answer the one that counts: it is up or starting, and the network between them is not cut. */
export function canAnswer(world: AnyWorld, id: ProcessId, by: Tally['by']): boolean {
  const isStarting = (): boolean => unordered(world.agenda).some((item) => item.type === 'boot' && item.process === id);
  if (processOf(world, id)?.status !== 'up' && !isStarting()) return false;
  if (by === 'nobody') return true;
  const [from, to] = [positionOf(world, id), positionOf(world, by)];
  return !world.links[from]?.[to]?.cut && !world.links[to]?.[from]?.cut;
}

interface QuorumNote {
  readonly note: string;
  /** Whether it fits every tally. Then terms and the key of the marks are more important. */
  readonly isGeneral: boolean;
}

/**
 * What to say behind a tally, the most important first: a new term, what is special about the tally, and an older term. It never
 * repeats the reason of the claim.
 */
export const notesBehind = ({ note, isGeneral }: QuorumNote, term: Term, reason: string): readonly string[] =>
  (isGeneral ? [term.text] : term.isNew ? [term.text, note] : [note, term.text]).filter(
    (text) => text !== '' && text !== reason,
  );

/** The text behind a tally: why it cannot be full now, what the protocol says about it, or what a majority is. */
export function useQuorumNote(tally: Tally | null, world: AnyWorld): QuorumNote {
  const t = useWords();
  if (tally === null) return { note: '', isGeneral: true };
  const lacking = tally.quorums.flatMap(({ need, have, missing }) => {
    const unable = missing.filter(
      ({ id, refuses }) => (refuses && tally.by !== 'nobody') || !canAnswer(world, id, tally.by),
    );
    return have.length + missing.length - unable.length < need ? unable : [];
  });
  const [first, second] = together(lacking.map(({ why }) => why)).map(({ sentence }) => t(sentence));
  if (first !== undefined) return { note: second === undefined ? first : `${first} ${second}`, isGeneral: false };
  if (tally.note !== null) return { note: t(tally.note), isGeneral: false };
  const [quorum, ...others] = tally.quorums;
  const of = quorum === undefined ? 0 : quorum.have.length + quorum.missing.length;
  const isMajority = others.length === 0 && quorum?.need === Math.floor(of / 2) + 1 && of > 1;
  if (!isMajority) return { note: '', isGeneral: true };
  const { hasNonVoters = false } = quorum;
  return { note: t('story.majority', { of, need: quorum.need, hasNonVoters }), isGeneral: true };
}
