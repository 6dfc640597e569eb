import type { ProtocolEntry } from '../../../engine/contract/entry';
import { isAtRest } from '../../../engine/contract/is-at-rest';
import { oncePer } from '../../../engine/kernel/once-per';
import { last } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { foresee } from '../../../engine/runs/foresee';
import type { Place } from '../../../engine/runs/place-at';
import { resizedId } from '../../../engine/runs/resized-id';
import { liveRules, scenarioRules, stepOrStop } from '../../../engine/runs/run-to-rest';
import { currentTrace } from '../../../engine/runs/selectors';
import { lastStep } from '../../../engine/runs/timeline';
import { isChanged, sharedSteps } from '../branches/branches';
import type { PlayerState } from '../contract';

/** Whether news can follow the story, on a copy. A written rule must not run where nobody has rehearsed it. */
export const livesOn = (state: PlayerState): boolean =>
  state.isLive && !state.isWorkbench && currentTrace(state).setup.code === undefined;

/** The current run, up to the end of its story. */
export const wholeStory = (state: PlayerState): AnyTrace =>
  endsWithNote(state) ? currentTrace(state) : foresee(currentTrace(state), state.entry, rulesOfRun(state));

/** The story of an act that the user has just added to `trace`. */
export const storyOfAct = (state: PlayerState, trace: AnyTrace): AnyTrace =>
  foresee(trace, state.entry, livesOn(state) ? liveRules : scenarioRules);

/** Whether the story is over. A live cluster goes on from there, even if it has not come to rest. */
export const isTold = (state: PlayerState, place: Place | undefined): boolean =>
  place !== undefined &&
  !state.isWorkbench &&
  place.step === lastStep(place.trace) &&
  (endsWithNote(state) || (livesOn(state) ? stopsUnder(rulesOfRun(state)) : settledIn)(state.entry)(place.trace));

/** No protocol knows whether retries under a user's rule are in vain. So a note at the end of such a scenario has the last word. */
const endsWithNote = (state: PlayerState): boolean =>
  currentTrace(state).setup.code !== undefined && state.notes.at(-1)?.step === state.scriptEnd && !isChanged(state);

/** A scenario ends at the same step on every screen. Only the story of a user's act or setup leaves its retries to the copy. */
function rulesOfRun(state: PlayerState): typeof scenarioRules {
  const hasActed = (last(currentTrace(state).interventions)?.step ?? -1) > sharedSteps(state);
  return livesOn(state) && (hasActed || state.scenario.id === resizedId) ? liveRules : scenarioRules;
}

// Several views ask in every frame.
const settledIn = oncePer(({ dialect }: ProtocolEntry) => oncePer((trace: AnyTrace) => isAtRest(trace, dialect)));
const stopsUnder = oncePer((rulesFor: typeof scenarioRules) =>
  oncePer((entry: ProtocolEntry) =>
    oncePer((trace: AnyTrace) => typeof stepOrStop(trace, entry, rulesFor(trace)) === 'string'),
  ),
);
