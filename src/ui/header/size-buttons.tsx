import { type JSX, use } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { nextSize } from '../../engine/runs/resized-cluster';
import { currentTrace } from '../../engine/runs/selectors';
import { usePageStore, usePair } from '../../state/page/use-page';
import { usePlayer } from '../../state/player/use-player';
import { Button } from '../controls';
import { RunLibraryContext } from './run-library';

/** The number of servers of a single run, between − and +. */
export function SizeButtons(): JSX.Element | null {
  const t = useWords();
  const page = usePageStore();
  const { open } = use(RunLibraryContext);
  const setup = usePlayer((state) => currentTrace(state).setup);
  const size = usePlayer(({ entry }) => entry.sizing)?.sizeOf(setup);
  const isPair = usePair((pair) => pair !== null);
  if (size === undefined || isPair) return null;
  const button = (name: 'fewer' | 'more', sign: string, count: number | null): JSX.Element => {
    const label = t(`story.size.${name}`, { of: size.of });
    return (
      <Button
        kind="quiet"
        title={label}
        aria-label={label}
        aria-disabled={count === null}
        data-testid={`size-${name}`}
        onClick={() => count !== null && void open(page, { kind: 'size', count })}
      >
        {sign}
      </Button>
    );
  };
  return (
    <div className="header-size">
      {button('fewer', '−', nextSize(size.count, -1))}
      <span data-testid="size" data-count={size.count}>
        {t('story.size.count', { ...size })}
      </span>
      {button('more', '+', nextSize(size.count, 1))}
    </div>
  );
}
