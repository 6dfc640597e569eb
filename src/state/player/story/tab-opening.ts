import type { StepIndex } from '../../../engine/kernel/ids';
import { at, slice } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import type { KeyScene } from '../../../engine/story/key-scenes';
import { isInvitation } from '../../../engine/story/notes';
import { sharedSteps } from '../branches/branches';
import type { PlayerState } from '../contract';
import { notesOf, toldRun } from './told-run';

export interface TabOpening {
  readonly keys: readonly KeyScene[];
  /** From this step on, the headline asks the user to kill the leader. */
  readonly invitesFrom: StepIndex | null;
}

/**
 * The key scenes of the run of a tab. A still first picture would look broken, so the first sentence shows while the first messages fly.
 * If the run ends by inviting the kill, the second sentence does that already. Null in any other run.
 */
export function tabOpening(keys: readonly KeyScene[], state: PlayerState): TabOpening | null {
  const { opening } = toldRun(state);
  if (!state.isTabRun || opening === null) return null;
  const sending = firstSendingStep(state);
  const [from, to] = [positionAt(keys, opening.step), positionAt(keys, sending ?? opening.step)];
  const [first, ...hidden] = keys.slice(from, to + 1);
  if (first === undefined || sending === undefined) return null;
  const later = keys.slice(to + 1);
  const invitation = later.find(({ step }) => step === invitingStep(state));
  const invited = later.map((key) => (invitation && key.step < invitation.step ? below(invitation, key) : key));
  return {
    keys: [...keys.slice(0, from), covering(first, hidden), ...invited],
    invitesFrom: (invitation && later[0]?.step) ?? null,
  };
}

const positionAt = (keys: readonly KeyScene[], step: StepIndex): number =>
  keys.findLastIndex((key) => key.step <= step);

/** The first step after the first act of the script that sends a message, unless the user has acted before it. */
function firstSendingStep(state: PlayerState): StepIndex | undefined {
  const { steps, interventions } = currentTrace(state);
  const scripted = [...slice(steps, at(interventions, 0)?.step, sharedSteps(state) + 1)];
  return scripted.find(({ effects }) => effects.some(({ type }) => type === 'send'))?.index;
}

/** A note keeps its own reason. Any other sentence gets that of the first message as its second line. */
function covering(first: KeyScene, hidden: readonly KeyScene[]): KeyScene {
  const because = first.claim.because ?? hidden.at(-1)?.claim.says ?? null;
  const covered = [...first.covered, ...hidden.flatMap((key) => [key.whole, ...key.covered])];
  return { ...first, claim: { ...first.claim, because }, covered, isOutcome: false };
}

/** A leader can die at any moment. For a coordinator or a proposer, the moment decides what there is to see. */
function invitingStep(state: PlayerState): StepIndex | undefined {
  const hasLeader = state.entry.story.buttons?.role(currentTrace(state).head.world) === 'leader';
  return hasLeader ? notesOf(state).find(isInvitation)?.step : undefined;
}

const below = (invitation: KeyScene, key: KeyScene): KeyScene => ({
  ...key,
  claim: { ...key.claim, says: invitation.claim.says, because: key.claim.says },
});
