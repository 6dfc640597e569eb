import { type JSX, useState } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import type { Picture, Stretch } from '../../../../engine/lessons/staging';
import { Button } from '../../../../ui/controls';
import { keepFocus } from '../../../../ui/views/fill-button';

interface CardsSwitch {
  readonly isOn: boolean;
  readonly button: JSX.Element;
  turnOff(): void;
}

/** Brings the cards back in place of a view, because only they have the scissors and the flying messages. Each new picture turns it off. */
export function useCardsSwitch(stretch: Stretch, picture: Picture): CardsSwitch {
  const t = useWords();
  const [replaced, setReplaced] = useState<{ readonly stretch: Stretch; readonly picture: Picture } | null>(null);
  const isOn = replaced?.stretch === stretch && replaced.picture === picture;
  if (replaced !== null && !isOn) setReplaced(null);
  return {
    isOn,
    turnOff: () => setReplaced(null),
    button: (
      <Button
        className="cards-switch"
        aria-pressed={isOn}
        data-testid="stop-cards"
        onMouseDown={keepFocus}
        onClick={() => setReplaced(isOn ? null : { stretch, picture })}
      >
        {t('course.lesson.cards')}
      </Button>
    ),
  };
}
