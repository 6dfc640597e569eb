import type { KeyboardEvent } from 'react';
import type { ProcessId } from '../../engine/kernel/ids';
import type { PlayerState } from '../../state/player/contract';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { hasInheritedFocus } from '../controls/return-focus';

interface CardButton {
  readonly className: string;
  readonly role: 'button';
  readonly tabIndex: number;
  readonly 'aria-pressed': boolean;
  onClick(): void;
  onKeyDown(event: KeyboardEvent): void;
}

export const chosenProcess = ({ selection }: PlayerState): ProcessId | null =>
  selection?.type === 'process' ? selection.id : null;

/** Whether the user has just done something to the chosen process, and has not chosen it again. */
export const hasActedOnChosen = ({ selection, actedOn }: PlayerState): boolean =>
  selection !== null && selection === actedOn;

/** The props of a card, or of what stands for it. A click, Enter or the space bar chooses its process. */
export function useCardButton(): (id: ProcessId) => CardButton {
  const { getState } = usePlayerStore();
  const chosen = usePlayer(chosenProcess);
  const choose = (id: ProcessId): void =>
    getState().select(chosen === id && !hasActedOnChosen(getState()) ? null : { type: 'process', id });
  return (id) => ({
    className: 'card',
    role: 'button',
    tabIndex: 0,
    'aria-pressed': id === chosen,
    onClick: () => choose(id),
    onKeyDown: (event) => {
      if (event.key !== 'Enter' && (event.key !== ' ' || hasInheritedFocus(event.currentTarget))) return;
      event.preventDefault();
      const stage = event.currentTarget.closest('.story-near, .story');
      choose(id);
      // React draws the verbs at the end of this event.
      queueMicrotask(() => stage?.querySelector<HTMLElement>('[data-verb]')?.focus());
    },
  });
}
