import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Sentence } from '../../../engine/kernel/sentence';
import { Button } from '../../../ui/controls';

interface LinkProps {
  readonly id: string | Sentence;
  act(): void;
}

/** An offer within a text. */
export const Link = ({ id, act }: LinkProps): JSX.Element => (
  <button type="button" className="text-link" onClick={act}>
    {useWords()(id)}
  </button>
);

/** A button below an answer. A clicker presses the main one. */
export const Action = ({ id, act, isMain }: LinkProps & { readonly isMain?: boolean }): JSX.Element => (
  <Button kind={isMain ? 'primary' : 'plain'} onClick={act}>
    {useWords()(id)}
  </Button>
);
