import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { Button } from './button';

interface ProgressProps {
  /** What is going on. */
  readonly label: string;
  /** From 0 to 1. At 0 the bar only moves, because some work cannot say how far it is. */
  readonly share: number;
  readonly isWide?: boolean;
  /** The button then continues the work instead of cancelling it. */
  readonly isStopped?: boolean;
  onPress(): void;
}

/** The bar of a long wait, with the button that cancels it. It belongs in a `field-row`. */
export function Progress({ label, share, isWide, isStopped, onPress }: ProgressProps): JSX.Element {
  const t = useWords();
  return (
    <>
      <progress
        className={isWide ? 'is-wide' : undefined}
        value={share > 0 || isStopped ? share : undefined}
        aria-label={label}
      />
      <Button data-testid="progress-button" onClick={onPress}>
        {t(isStopped ? 'app.continue' : 'app.cancel')}
      </Button>
    </>
  );
}
