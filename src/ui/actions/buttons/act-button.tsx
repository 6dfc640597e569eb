import { type JSX, type MouseEvent, useId } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { type ButtonId, buttonsOf, pressButton } from '../../../state/player/acts/buttons';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { Button } from '../../controls/button';
import { returnsFocus } from '../../controls/return-focus';
import './act-buttons.css';

/** One of the usual acts. A disabled button still takes the focus, and then shows its reason. */
export function ActButton({ id, isMain }: { readonly id: ButtonId; readonly isMain: boolean }): JSX.Element | null {
  const t = useWords();
  const player = usePlayerStore();
  const button = usePlayer((state) => buttonsOf(state).find((each) => each.id === id));
  const reasonId = useId();
  if (button === undefined) return null;
  const { name, effect } = button;
  const isDisabled = effect.type === 'disabled';
  if (isDisabled && id === 'restore') return null;
  const press = ({ currentTarget, detail }: MouseEvent<HTMLElement>): void => {
    // Safari gives a tapped button no focus.
    if (effect.type === 'disabled') return currentTarget.focus();
    // Most acts disable their button, and its reason would then look like a refusal.
    if (detail > 0) currentTarget.blur();
    pressButton(player.getState(), id);
  };
  return (
    <>
      <Button
        ref={id === 'restore' ? returnsFocus : null}
        className={`act-${id}-button`}
        kind={isMain ? 'primary' : 'plain'}
        aria-disabled={isDisabled}
        aria-describedby={isDisabled ? reasonId : undefined}
        data-testid={`act-${id}`}
        onClick={press}
      >
        {t(name)}
      </Button>
      {isDisabled && (
        <span id={reasonId} className="act-reason" role="tooltip">
          {t(effect.reason)}
        </span>
      )}
    </>
  );
}
