import type { JSX } from 'react';
import { isChanged } from '../../../player/branches';
import { headingIn } from '../../../player/heading';
import { usePlayer } from '../../../player/use-player';
import { useStoryMeasures } from '../use-story';
import './summary.css';

/** The last claim need not answer the question of a run, but its summary does. It stands in the sky, which is usually empty by then. */
export function Summary(): JSX.Element | null {
  const { card } = useStoryMeasures();
  const text = usePlayer((state) => (isChanged(state) ? '' : headingIn(state.scenario, state.language).summary));
  // The verbs of a process can need its room.
  const isChosen = usePlayer(({ selection }) => selection !== null);
  return text === '' || isChosen ? null : (
    <p className="story-summary" style={{ bottom: `calc(100% - (${card.top} - var(--above)) * var(--u))` }}>
      {text}
    </p>
  );
}
