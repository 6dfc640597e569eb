import { hasKind } from '../../engine/contract/claim-kinds';
import { type Claim, isWhatIf, type WhatIf } from '../../engine/contract/story';
import { oncePer } from '../../engine/kernel/once-per';
import { last } from '../../engine/kernel/vector';
import { nameIn } from '../../engine/kernel/world';
import { currentTrace, worldAtPlayhead } from '../../engine/runs/selectors';
import { type ButtonId, buttonsOf } from '../player/acts/buttons';
import { isChanged } from '../player/branches/branches';
import type { PlayerState } from '../player/contract';
import { clusterStatus } from '../player/playback/cluster-status';
import { shownInvitation } from '../player/story/played-run';
import { currentScene } from '../player/story/told-run';
import { afterPoint, firstPoint } from './point-suggestion';
import { isAtLastScene, nextQuestion, questionAtEnd } from './what-next';

/** The question to suggest on a screen that has the buttons. Only the sequel of a crash point does what one of them does. */
export function suggestion(state: PlayerState): Claim['next'] {
  const next = nextQuestion(state);
  if (next === null) return null;
  const sequel = sequelOf(state);
  if (sequel !== null) return sequel;
  const usual = questionAtEnd(state);
  if (next !== usual && repeatedButton(next, state) === null) return next;
  return usual && (firstPoint(state) ?? (repeatedButton(usual, state) === null ? usual : null));
}

const sequelOf = (state: PlayerState): WhatIf | null => (isAtLastScene(state) ? afterPoint(state) : null);

/** What a speaker asks with a key or from the notes. These have no buttons, so they keep a question that the stage leaves out. */
export const speakersQuestion = (state: PlayerState, isPair: boolean): Claim['next'] =>
  (isPair ? null : suggestion(state)) ?? nextQuestion(state);

/** The button that the headline asks for. While the run has acts of its own to come, there is none. */
export const mainButton = oncePer((state: PlayerState): ButtonId | null => {
  const present = state.life ?? state;
  const isEnabled = (wanted: ButtonId): boolean =>
    buttonsOf(state).some(({ id, effect }) => id === wanted && effect.type !== 'disabled');
  const invitation = shownInvitation(state);
  const invited = invitation?.request ? 'write' : 'kill';
  if (invitation !== null && isEnabled(invited)) return invited;
  if (present.step < (last(currentTrace(present).interventions)?.step ?? -1)) return null;
  const sequel = sequelOf(state);
  if (sequel !== null) return repeatedButton(sequel, state) ?? 'restore';
  // The first request of a tab is still on its way, so Write would only light up for a moment.
  if (state.isTabRun && present.step < state.scriptEnd && !isChanged(state)) return null;
  if (clusterStatus(state) === null) return null;
  // The page leaves out a question that a button answers, and fills that button.
  const asked = repeatedButton(nextQuestion(state), state);
  // A scenario that ends with a note hands over to the user, and its last question says how.
  const handsOver = state.notes.at(-1)?.step === state.scriptEnd && !isChanged(state);
  if (asked === 'write' || (asked === 'kill' && handsOver)) return asked;
  const isDecided = state.entry.story.buttons?.request(worldAtPlayhead(present)).type === 'decided';
  return isEnabled('restore') && ((!isEnabled('write') && !isDecided) || needsRepair(state)) ? 'restore' : null;
});

/** Whether the story has ended without a leader, with a wait, or with a question about a repair. */
function needsRepair(state: PlayerState): boolean {
  const { buttons, offer } = state.entry.story;
  const world = worldAtPlayhead(state);
  if (buttons?.role(world) === 'leader' && buttons.leader(world) === null) return true;
  const claim = currentScene(state)?.claim;
  const next = claim?.next ?? offer?.(world);
  const commands = next && isWhatIf(next) ? next.commands : [];
  const isRepair = commands.length > 0 && commands.every((command) => /^(heal|start|resume)\b/.test(command));
  return isRepair || hasKind(claim, 'waiting');
}

/** The button that does the same as a question. Requests are the same if only their values differ. */
function repeatedButton(next: Claim['next'], state: PlayerState): ButtonId | null {
  if (next === null || !isWhatIf(next)) return null;
  const trace = currentTrace(state);
  const withoutValues = (command: string): string => command.split(' ', 2).join(' ');
  const same = buttonsOf(state).find(({ effect }) => {
    if (effect.type === 'command') return next.commands.map(withoutValues).join() === withoutValues(effect.command);
    if (effect.type === 'point') return next.commands.join() === `crash ${nameIn(trace, effect.reached.struck.victim)}`;
    if (effect.type !== 'acts' || effect.acts.length !== next.commands.length) return false;
    return effect.acts.every((act) =>
      next.commands.includes('process' in act ? `${act.type} ${nameIn(trace, act.process)}` : act.type),
    );
  });
  return same?.id ?? null;
}
