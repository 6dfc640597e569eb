import { type JSX, type MouseEvent, useId } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { startOver } from '../../../state/page/start-over';
import { mainButton } from '../../../state/page/suggestion';
import { usePageStore } from '../../../state/page/use-page';
import { type ActButton, buttonsOf, pressButton } from '../../../state/player/acts/buttons';
import { usePlayer, usePlayerStore } from '../../../state/player/use-player';
import { Button } from '../../controls/button';
import { useMouseActivity } from '../use-mouse-activity';
import './act-buttons.css';

/** Kill the leader, Write, Split and Restore all. A disabled button still takes the focus, and then shows its reason. */
export function ActButtons(): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const player = usePlayerStore();
  const buttons = usePlayer(buttonsOf);
  const main = usePlayer(mainButton);
  const prefix = useId();
  useMouseActivity();
  const press = ({ id, effect }: ActButton, { currentTarget, detail }: MouseEvent<HTMLElement>): void => {
    // Safari gives a tapped button no focus.
    if (effect.type === 'disabled') return currentTarget.focus();
    // Most acts disable their button, and its reason would then look like a refusal.
    if (detail > 0) currentTarget.blur();
    if (effect.type === 'startOver') startOver(page);
    else pressButton(player.getState(), id);
  };
  return (
    <div className="act-buttons" data-testid="act-buttons">
      {buttons.flatMap((button) => {
        const { id, name, effect } = button;
        const reasonId = `${prefix}${id}`;
        const isDisabled = effect.type === 'disabled';
        return [
          <Button
            key={id}
            kind={id === main ? 'primary' : 'plain'}
            aria-disabled={isDisabled}
            aria-describedby={isDisabled ? reasonId : undefined}
            data-testid={`act-${id}`}
            onClick={(event) => press(button, event)}
          >
            {t(name)}
          </Button>,
          isDisabled && (
            <span key={reasonId} id={reasonId} role="tooltip">
              {t(effect.reason)}
            </span>
          ),
        ];
      })}
    </div>
  );
}
