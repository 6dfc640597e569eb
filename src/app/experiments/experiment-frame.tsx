import type { CSSProperties, JSX, ReactNode } from 'react';
import { defaultSpec, type ExperimentId, experimentIds } from '../../engine/experiments/chart-spec';
import { useWords } from '../../engine/i18n/use-words';
import { textWidth } from '../../engine/text/text-width';
import { costsId } from '../../features/search/model/tools';
import { usePresenting } from '../../state/page/talk/presenting';
import { useNavigate } from '../../state/page/use-page';
import { chartRoute } from '../../ui/chart/chart-route';
import { Button, Select } from '../../ui/controls';
import { useMeasures } from '../../ui/layout/measures';
import { Cover } from '../../ui/modal/cover';
import './experiments.css';

type Item = ExperimentId | 'costs';
const items: readonly Item[] = [...experimentIds, 'costs'];

interface ExperimentFrameProps {
  /** Null if a link names no experiment. */
  readonly current: Item | null;
  readonly headline: string;
  readonly below?: ReactNode;
  /** The variants of the current item. */
  readonly tabs?: ReactNode;
  readonly children: ReactNode;
}

/** What the five experiments and the table of costs share: the headline, and the list that leads to the others. */
export function ExperimentFrame({ current, headline, below, tabs, children }: ExperimentFrameProps): JSX.Element {
  const t = useWords();
  const navigate = useNavigate();
  const isPresenting = usePresenting(({ isOn }) => isOn);
  const isFolded = useMeasures(isPresenting).kind !== 'laptop';
  const label = t('app.screen.experiment');
  const say = (item: Item): string => t(item === 'costs' ? 'costs.show' : `experiments.${item}.question`);
  const choose = (item: Item | ''): void => {
    if (item !== '') navigate(item === 'costs' ? { screen: 'table', id: item } : chartRoute(defaultSpec(item)));
  };
  const folded = (
    <Select<Item | ''>
      className="experiment-select"
      aria-label={label}
      value={current ?? ''}
      values={current === null ? ['', ...items] : items}
      say={(item) => (item === '' ? label : say(item))}
      choose={choose}
    />
  );
  return (
    <Cover
      id={current === 'costs' ? costsId : 'overview-experiment'}
      label={current === 'costs' ? say(current) : label}
      choices={
        isFolded && (
          <>
            {folded}
            {isPresenting && tabs}
          </>
        )
      }
      first={current === 'costs' ? 'tbody button' : 'h1'}
    >
      <div className="experiment" data-item={current} data-folded={isFolded || undefined}>
        <h1 tabIndex={-1} style={{ '--ems': textWidth(headline, 1.02, true) } as CSSProperties}>
          {headline}
        </h1>
        {below}
        {!isFolded && (
          <nav aria-label={label}>
            {items.map((item) => (
              <Button
                key={item}
                kind={item === current ? 'primary' : 'plain'}
                aria-current={item === current ? 'page' : undefined}
                data-testid={`experiment-${item}`}
                onClick={() => choose(item)}
              >
                {say(item)}
              </Button>
            ))}
          </nav>
        )}
        <div className="experiment-body">
          {!isPresenting && tabs}
          {children}
        </div>
      </div>
    </Cover>
  );
}
