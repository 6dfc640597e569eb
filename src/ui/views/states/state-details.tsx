import type { JSX } from 'react';
import type { Drawing, DrawnState } from '../../../engine/contract/diagram';
import { useWords } from '../../../engine/i18n/use-words';
import { Button } from '../../controls';
import { useKeys } from '../../keys/use-keys';
import { fullName, type Wording } from './wording';

interface StateDetailsProps {
  readonly state: DrawnState;
  readonly drawing: Drawing;
  readonly wording: Wording;
  readonly side: 'left' | 'right';
  readonly onClose: () => void;
}

/** All ways out of a state, also the rare ones, and the sources that its chart cites. */
export function StateDetails({ state, drawing, wording, side, onClose }: StateDetailsProps): JSX.Element {
  const t = useWords();
  useKeys('menu', ({ key }) => {
    if (key === 'Escape') onClose();
    return key === 'Escape';
  });
  const exits = drawing.arrows.filter(({ from }) => from === state.id || from === state.group);
  return (
    <div className="states-details" data-side={side} data-testid="state-details" role="status">
      <Button kind="quiet" onClick={onClose}>
        {t('story.states.close')}
      </Button>
      <strong>{fullName(state, wording)}</strong>
      <ul>
        {exits.map(({ id, to, causes }) => (
          <li key={id}>
            {t('story.states.exit', {
              state: wording.name(to),
              causes: [...new Set(causes.values())].map(wording.cause),
            })}
          </li>
        ))}
      </ul>
      {state.sources.map((source) => (
        <cite key={source} lang="en">
          {source}
        </cite>
      ))}
    </div>
  );
}
