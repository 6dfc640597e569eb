import { useMemo } from 'react';
import type { Claim, Era, Place, Story } from '../../engine/contract/story';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { AnyWorld } from '../../engine/runs/any-trace';
import { shownTally } from './places-of';

/** An entry of the logs. Without an era, it is whichever entry has the slot. */
export interface Pointed {
  readonly slot: number | null;
  readonly era: Era | null;
  /** Whether the sentence has an index. Otherwise numbers above the logs would only crowd the cards. */
  readonly isNumbered: boolean;
  /** Whether the sentence names an entry of this very log. */
  readonly isOwn: boolean;
  /** The values of the sentence and of its reason, and the summary of the run. They can name a write without its index. */
  readonly quoted: string;
}

/**
 * For each process, the entry that the sentence is about, or else the one that is being counted. Null if the labels already say which
 * is which.
 */
export function usePointed(
  {
    world,
    story,
    claim,
  }: { readonly world: AnyWorld; readonly story: Story<ProtocolTypes>; readonly claim: Claim | undefined },
  places: readonly Place[],
  isAlwaysNumbered = false,
  summary = '',
): readonly Pointed[] | null {
  const { index, noted: meant = index, term } = claim?.says.values ?? {};
  const isNumbered = isAlwaysNumbered || (index ?? claim?.because?.values.index) !== undefined;
  const needsHelp = places.some(({ cells }) => cells.some(({ called }) => called !== undefined));
  // Next to an alarm, a ring would look like its cause.
  const isCounted = needsHelp && meant === undefined && claim?.tone !== 'broken';
  const { tally } = shownTally(isCounted ? story.tallies(world) : [], claim);
  const slot = typeof meant === 'number' ? meant - 1 : (tally?.slot ?? null);
  const era = tally?.era ?? (typeof term === 'number' ? term : null);
  const entries = claim?.entries;
  const values = needsHelp ? [claim?.says, claim?.because].flatMap((each) => Object.values(each?.values ?? {})) : [];
  const quoted = [...values, summary].join('\n');
  const { processes } = world.setup;
  return useMemo(() => {
    if (!needsHelp) return null;
    return processes.map(({ id }): Pointed => {
      if (entries === undefined) return { slot, era, isNumbered, isOwn: false, quoted };
      const own = entries.find(({ process }) => process === id);
      return { slot: own?.slot ?? null, era: own?.era ?? null, isNumbered, isOwn: own !== undefined, quoted };
    });
  }, [needsHelp, processes, entries, slot, era, isNumbered, quoted]);
}

/** Whether a text names this write. "x = 1" is not part of "max = 1" or of "x = 10". */
export const isQuoted = (write: string, text: string): boolean =>
  text.split(write).some((after, i, parts) => i > 0 && !/\w$/.test(parts[i - 1] ?? '') && !/^\w/.test(after));
