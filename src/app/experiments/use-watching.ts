import { useEffect, useRef, useState } from 'react';
import type { ChartData, ChartDot } from '../../engine/experiments/chart-data';
import { experiments, type Plan, scenarioOf } from '../../engine/experiments/run-chart';
import { useSpokenLanguages } from '../../engine/i18n/use-spoken-languages';
import { useWords } from '../../engine/i18n/use-words';
import { usePageStore } from '../../state/page/use-page';
import { titlesOf } from '../../ui/builder/titles-of';
import { dotTitle, playDot } from '../../ui/chart/play-dot';
import { inParts } from '../../ui/hooks/in-parts';
import { loadProtocols } from '../registry';

export interface DrawnChart {
  readonly chart: ChartData;
  readonly plan: Plan;
}

interface Watching {
  /** The dot from whose run the user has just returned. */
  readonly watched: ChartDot | null;
  /** A long run takes a moment to write down. */
  readonly isOpening: boolean;
  watch(dot: ChartDot): void;
}

/** It outlives the screen, which is gone while the run plays. */
let last: { readonly words: string; readonly dot: ChartDot } | null = null;

/** Plays the run of a dot, unless the user has gone on before its scenario is ready. `words` is the printed spec. */
export function useWatching(words: string, drawn: DrawnChart | null): Watching {
  const t = useWords();
  const page = usePageStore();
  const spoken = useSpokenLanguages();
  const [returned, setReturned] = useState(last);
  if (returned !== null && returned.words !== words) setReturned(null);
  const [isOpening, setOpening] = useState(false);
  const opening = useRef<AbortController | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another chart stops the opening too
  useEffect(() => () => opening.current?.abort(), [words]);
  const open = async ({ chart, plan }: DrawnChart, dot: ChartDot, signal: AbortSignal): Promise<void> => {
    const title = titlesOf(dotTitle(chart, dot), t, spoken);
    await loadProtocols(page, experiments[plan.spec.id].protocols);
    const parts = await inParts(scenarioOf(plan, dot, title), signal);
    last = { words, dot };
    playDot(page, parts);
  };
  const watch = (dot: ChartDot): void => {
    opening.current?.abort();
    opening.current = new AbortController();
    const { signal } = opening.current;
    if (drawn === null) return;
    setOpening(true);
    void open(drawn, dot, signal)
      .catch((error: unknown) => signal.aborted || reportError(error))
      .then(() => opening.current?.signal === signal && setOpening(false));
  };
  return { watched: returned?.dot ?? null, isOpening, watch };
}
