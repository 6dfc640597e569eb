import type { JSX } from 'react';
import type { Block } from '../../../../engine/lessons/lesson';
import { Prose } from '../lesson/prose';

/** The author's words under a headline. Unlike a sentence of the run, they are never cut off. */
export const StopLine = ({ blocks }: { readonly blocks: readonly Block[] }): JSX.Element => (
  <div className="stop-line" data-testid="stop-line">
    <Prose blocks={blocks} />
  </div>
);
