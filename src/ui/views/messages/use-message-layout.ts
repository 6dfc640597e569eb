import { use, useEffect, useLayoutEffect, useMemo, useReducer } from 'react';
import { createTranslator } from '../../../engine/i18n/translator';
import type { ProtocolEntry } from '../../../engine/kernel/entry';
import { oncePer } from '../../../engine/kernel/once-per';
import { exchangeOf } from '../../../engine/messages/exchange';
import type { Exchange } from '../../../engine/messages/exchange-types';
import { type Layout, layOut, nextArrowStep } from '../../../engine/messages/layout';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import { offerViewStops } from '../../../state/page/talk/view-stops';
import { usePage } from '../../../state/page/use-page';
import { atViewPosition } from '../../../state/player/position';
import { usePlayer, usePlayerStore, useThrottledPlayer } from '../../../state/player/use-player';
import { lateData } from '../../late/late';
import { shownLanes, useLaneChoice } from './lane-choice';

export interface LaidOut {
  readonly exchange: Exchange;
  readonly layout: Layout;
  readonly laneCount: number;
}

const annotatorOf = oncePer((entry: ProtocolEntry) => lateData(async () => entry.annotator?.()));

const [stepsInSlice, mostMsInRender] = [1000, 30];

/** The diagram of the watched run. A long run is read in slices, so that the page answers. Null until they reach the playhead. */
export function useMessageLayout(): LaidOut | null {
  const language = usePage((page) => page.language);
  // The layout is cached by its translator. That of the page changes whenever another part loads its texts, but ours have all loaded.
  const t = useMemo(() => createTranslator(language), [language]);
  const entry = usePlayer((state) => state.entry);
  const annotator = use(annotatorOf(entry)(entry.protocol.id));
  const trace = useThrottledPlayer(currentTrace);
  const choice = useLaneChoice(trace.setup);
  const readOn = useMemo(() => {
    const options = { lanes: shownLanes(trace.setup, choice), showsAll: choice.showsAll, t };
    let length = 0;
    return (): LaidOut => {
      const deadline = performance.now() + mostMsInRender;
      for (;;) {
        length = Math.min(trace.steps.length, length + stepsInSlice);
        const exchange = exchangeOf(trace, entry.portrait, annotator, length);
        const layout = layOut(exchange, options);
        if (length === trace.steps.length || performance.now() > deadline)
          return { exchange, layout, laneCount: options.lanes.length };
      }
    };
  }, [trace, entry, annotator, choice, t]);
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  const laidOut = readOn();
  useEffect(() => {
    if (laidOut.exchange.length >= trace.steps.length) return;
    const timer = setTimeout(renderAgain);
    return () => clearTimeout(timer);
  });
  return useThrottledPlayer(({ step }) => step < laidOut.exchange.length) ? laidOut : null;
}

/** While there is a layout, a clicker goes from arrow to arrow. */
export function useArrowStops(layout: Layout | undefined): void {
  const player = usePlayerStore();
  useLayoutEffect(() => {
    if (layout === undefined) return;
    return offerViewStops(player, (way) => {
      const state = atViewPosition(player.getState());
      const step = nextArrowStep(layout, state.step, way);
      return step === null ? null : instantOf(currentTrace(state), step);
    });
  }, [player, layout]);
}
