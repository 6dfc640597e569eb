import { useMemo } from 'react';
import type { Place } from '../../engine/contract/story';
import { useWords } from '../../engine/i18n/use-words';
import type { Flight as ToldFlight } from '../../engine/story/telling';
import type { CrowdLook } from './crowd';
import { type Flight, isSwarm, type Sky, textsOf } from './flights';
import type { Row, Seat } from './row';
import type { Sizes } from './sizes';
import { waysOver } from './ways';
import { wiresIn } from './wires-in';

interface Stage extends Pick<Sky, 'world' | 'run' | 'clock' | 'row' | 'entry' | 'chosen' | 'measures' | 'size'> {
  readonly seats: readonly Seat[];
  readonly places: readonly Place[];
  /** Messages that are still in flight where the run ends. */
  readonly inFlight?: readonly ToldFlight[] | undefined;
}

/** The wires, the ways and the texts of messages. The page and its still pictures both draw from this. */
export function useSky({ seats, places, inFlight, ...stage }: Stage): Sky {
  const { run, clock, row, entry, measures } = stage;
  const words = useWords();
  const wayOf = useMemo(() => waysOver(row, measures), [row, measures]);
  const textOf = useMemo(
    () => textsOf(run, seats, measures, words, inFlight, clock),
    [run, seats, measures, words, inFlight, clock],
  );
  return { ...stage, words, wayOf, textOf, wires: wiresIn(stage, entry.story, places) };
}

export const crowdLookOf = (crowd: readonly Flight[], { form }: Row, sizes: Sizes): CrowdLook =>
  form === 'column' || isSwarm(crowd) ? sizes.shape : sizes.faint;
