import { oncePer } from '../../engine/kernel/once-per';
import { type Claim, isWhatIf } from '../../engine/kernel/story';
import { last } from '../../engine/kernel/vector';
import { nameIn } from '../../engine/kernel/world';
import { currentTrace, worldAtPlayhead } from '../../engine/runs/selectors';
import { type ButtonId, buttonsOf } from '../player/buttons';
import type { PlayerState } from '../player/contract';
import { nextQuestion, questionAtEnd } from './what-next';

/** The question to suggest on a screen that has the buttons. It never does what one of them does. */
export function suggestion(state: PlayerState): Claim['next'] {
  const next = nextQuestion(state);
  if (buttonFor(next, state) === null) return next;
  const other = questionAtEnd(state);
  return buttonFor(other, state) === null ? other : null;
}

/** What a speaker asks with a key or from the notes. These have no buttons, so they keep a question that the stage leaves out. */
export const speakersQuestion = (state: PlayerState, isPair: boolean): Claim['next'] =>
  (isPair ? null : suggestion(state)) ?? nextQuestion(state);

/** The button that is the usual next step. There is none while the run has acts of its own to come. */
export const mainButton = oncePer((state: PlayerState): ButtonId | null => {
  const present = state.life ?? state;
  if (present.step < (last(currentTrace(present).interventions)?.step ?? -1)) return null;
  const canWrite = buttonsOf(state).some(({ id, effect }) => id === 'write' && effect.type !== 'disabled');
  const isWriteDue = state.entry.story.buttons?.awaitsFirstWrite?.(worldAtPlayhead(present));
  if (canWrite && isWriteDue) return 'write';
  return buttonFor(nextQuestion(state), state) === 'restore' ? 'restore' : null;
});

/** The button that does the same as a question. Requests are the same if only their values differ. */
function buttonFor(next: Claim['next'], state: PlayerState): ButtonId | null {
  if (next === null || !isWhatIf(next)) return null;
  const trace = currentTrace(state);
  const withoutValues = (command: string): string => command.split(' ', 2).join(' ');
  const same = buttonsOf(state).find(({ effect }) => {
    if (effect.type === 'command') return next.commands.map(withoutValues).join() === withoutValues(effect.command);
    if (effect.type !== 'acts' || effect.acts.length !== next.commands.length) return false;
    return effect.acts.every((act) =>
      next.commands.includes('process' in act ? `${act.type} ${nameIn(trace, act.process)}` : act.type),
    );
  });
  return same?.id ?? null;
}
