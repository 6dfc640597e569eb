import { useState } from 'react';
import type { Algorithm, Line } from '../../../engine/contract/algorithm';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { foresee } from '../../../engine/runs/foresee';
import { currentTrace, stepAtPlayhead } from '../../../engine/runs/selectors';
import { watchedProcess } from '../../../state/player/acts/targets';
import { atViewPosition } from '../../../state/player/position';
import { currentScene } from '../../../state/player/story/told-run';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { type AnyStep, type LinePlace, nearestStep, shownStep, stepRunning } from './steps';
import { toldStep } from './told-step';

export interface Stepping {
  readonly step: AnyStep | null;
  readonly process: ProcessId | null;
  /** The line whose click has led to this step, or the one that the sentence is about. */
  readonly wanted: Line | undefined;
  readonly miss: Miss | null;
  move(way: 1 | -1): void;
  /** Goes to the next step that runs a line. Returns whether there is one. */
  seekLine(place: LinePlace): boolean;
}

/** No later step is the one that the user has asked for. */
export interface Miss {
  /** Null if any step would do. */
  readonly place: LinePlace | null;
  /** Null if no earlier step runs the line either. */
  readonly goToFirst: (() => void) | null;
  dismiss(): void;
}

/** The step that the view shows, and the ways to another. */
export function useStepping(algorithm: Algorithm): Stepping {
  const player = usePlayerStore();
  const [sought, setSought] = useState<{ readonly step: AnyStep | null; readonly line?: Line | undefined }>({
    step: null,
  });
  const [miss, setMiss] = useState<(Miss & Pick<Stepping, 'step' | 'process'>) | null>(null);
  const step = usePlayer((state) => shownStep(state, algorithm, sought.step));
  const toldLine = usePlayer((state) => {
    const told = toldStep(algorithm, currentTrace(state), currentScene(state));
    return told.index === step?.index ? told.line : undefined;
  });
  const process = usePlayer(watchedProcess);
  if (miss !== null && (miss.step !== step || miss.process !== process)) setMiss(null);
  const index = Math.min(step?.index ?? -1, currentTrace(atViewPosition(player.getState())).steps.length);
  const dismiss = (): void => setMiss(null);
  const goTo = ({ at }: AnyStep, line?: Line): void => {
    player.getState().stopAt(at);
    setSought({ step: stepAtPlayhead(player.getState()), line });
  };
  // The Workbench has not computed the steps after its last act yet.
  const wholeRun = (): AnyTrace => {
    const state = atViewPosition(player.getState());
    return state.isWorkbench ? foresee(currentTrace(state), state.entry) : currentTrace(state);
  };
  const move = (way: 1 | -1): void => {
    const found = nearestStep(wholeRun(), index + way, way, process);
    if (found !== null) goTo(found);
    else if (way > 0) setMiss({ step, process, place: null, goToFirst: null, dismiss });
  };
  const seekLine = (place: LinePlace): boolean => {
    const trace = wholeRun();
    const next = stepRunning(trace, index + 1, place, process);
    if (next !== null) {
      goTo(next, place.line);
      return true;
    }
    const first = stepRunning(trace, 0, place, process);
    const goToFirst = first !== null && first.index < index ? () => goTo(first, place.line) : null;
    setMiss({ step, process, place, goToFirst, dismiss });
    return false;
  };
  return { step, process, wanted: (sought.step === step && sought.line) || toldLine, miss, move, seekLine };
}
