import { useMemo } from 'react';
import type { Diagram } from '../../../engine/contract/diagram';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { currentTrace } from '../../../engine/runs/selectors';
import type { Telling } from '../../../engine/story/telling';
import type { PlayerState } from '../../../state/player/contract';
import { isPaintingAct } from '../../../state/player/story/partly-told';
import { toldRun } from '../../../state/player/story/told-run';
import { usePlayer } from '../../../state/player/use-player';
import { type Moment, momentOf } from './moment';

/** The moment at the playhead. Most steps move no token, and then it stays the same object, so that React draws nothing. */
export const useMoment = (setup: AnyTrace['setup'], diagrams: readonly Diagram[]): Moment =>
  usePlayer(useMemo(() => selectorFor(setup, diagrams), [setup, diagrams]));

function selectorFor(setup: AnyTrace['setup'], diagrams: readonly Diagram[]): (state: PlayerState) => Moment {
  let moment: Moment = { tokens: [], moves: [] };
  let seen: { readonly step: number; readonly telling: Telling; readonly text: string } | null = null;
  return (state) => {
    const { step } = state;
    const trace = currentTrace(state);
    // The store has opened another run, and React has not made its diagrams yet.
    if (trace.setup !== setup) return moment;
    // An act often takes a rare arrow, and finding its route takes longer than a frame.
    if (seen !== null && isPaintingAct(state)) return moment;
    const { telling } = toldRun(state);
    if (seen?.step === step && seen.telling === telling) return moment;
    const next = momentOf(trace, step, telling, diagrams);
    const text = JSON.stringify(next);
    if (text !== seen?.text) moment = next;
    seen = { step, telling, text };
    return moment;
  };
}
