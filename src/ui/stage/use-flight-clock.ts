import { useState } from 'react';
import { unordered } from '../../engine/kernel/agenda';
import { last } from '../../engine/kernel/vector';
import { currentTrace, worldAtPlayhead } from '../../engine/runs/selectors';
import type { Scale } from '../../engine/story/reading';
import type { PlayerState } from '../../state/player/contract';
import { playsQuickly } from '../../state/player/story/pace';
import { playedRun } from '../../state/player/story/played-run';
import { usePlayer } from '../../state/player/use-player';
import { continuing, evenClock, type FlightClock, type Handover, runClock } from './flight-clock';

/** The clock of the messages on this stage. */
export function useFlightClock(): FlightClock {
  const [selector] = useState(createClockSelector);
  return usePlayer(selector);
}

/** The selector remembers its last clock, because after an act the player no longer knows where the messages were drawn. */
export function createClockSelector(): (state: PlayerState) => FlightClock {
  let known: { readonly scale: Scale | null; readonly act: unknown; readonly clock: FlightClock } | null = null;
  let handover: Handover | null = null;
  return (state) => {
    // A live copy has a clock of its own.
    const scale = playsQuickly(state) && state.life === null ? playedRun(state).reading : null;
    const act = last(currentTrace(state).interventions);
    if (known?.scale === scale && known.act === act) return known.clock;
    if (known?.act !== act)
      handover = known !== null && act?.step === state.step ? handoverOf(known.clock, state) : null;
    const clock =
      scale === null ? runClock : handover === null ? evenClock(scale) : continuing(evenClock(scale), handover);
    known = { scale, act, clock };
    return clock;
  };
}

function handoverOf(earlier: FlightClock, state: PlayerState): Handover {
  const { agenda, now } = worldAtPlayhead(state);
  const flying = unordered(agenda).filter((item) => item.type === 'arrive');
  return { at: now, reached: new Map(flying.map((item) => [item.id, earlier(item)(now)])) };
}
