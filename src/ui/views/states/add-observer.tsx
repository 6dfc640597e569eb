import { type JSX, use } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { currentTrace } from '../../../engine/runs/selectors';
import { usePageStore, usePair } from '../../../state/page/use-page';
import { usePlayer } from '../../../state/player/use-player';
import { Button } from '../../controls';
import { returnsFocus } from '../../controls/return-focus';
import { RunLibraryContext } from '../../hooks/run-library';
import { useStoryMeasures } from '../../layout/use-story';
import type { FigureNow } from './figure-now';
import type { Point } from './geometry';
import './add-observer.css';

interface AddObserverProps {
  readonly figures: readonly FigureNow[];
  readonly origin: Point;
  readonly scale: number;
}

/** A narrower box has no room for the whole label next to its name. In units. */
const leastWidth = 280;

/** A button in the state that stays empty without observers. It starts a new cluster. */
export function AddObserver({ figures: [figure], origin, scale }: AddObserverProps): JSX.Element | null {
  const t = useWords();
  const page = usePageStore();
  const { open } = use(RunLibraryContext);
  const { kind } = useStoryMeasures();
  const isPair = usePair((pair) => pair !== null);
  const nonVoters = usePlayer(({ entry }) => entry.sizing?.nonVoters);
  const setup = usePlayer((state) => currentTrace(state).setup);
  const state = figure?.drawing.states.find(({ id }) => id === nonVoters?.state);
  if (!figure || !state || isPair || kind === 'projector' || nonVoters?.countIn(setup) !== 0) return null;
  // A voter can become an observer during the run.
  if (figure.tokens.some(({ shownIn }) => shownIn === state)) return null;
  const { x, y, width, height } = figure.rectOf(state);
  const place = {
    left: `calc(${origin[0] + (figure.at[0] + x + width) * scale} * var(--u))`,
    top: `calc(${origin[1] + (figure.at[1] + y + height / 2) * scale} * var(--u))`,
  };
  return (
    <Button
      ref={returnsFocus}
      kind="quiet"
      className="add-observer"
      style={place}
      title={t('story.cluster.note')}
      aria-label={t('story.states.addObserver')}
      data-testid="add-observer"
      onClick={() => void open(page, { kind: 'cluster', change: { nonVoters: 1 } })}
    >
      <span>+ {t(width * scale < leastWidth ? 'story.states.add' : 'story.states.addObserver')}</span>
    </Button>
  );
}
