import type { JSX } from 'react';
import type { ChartDot } from '../../engine/experiments/chart-data';
import { chartLimits, variantIn } from '../../engine/experiments/chart-spec';
import { useWords } from '../../engine/i18n/use-words';
import { routeFor } from '../../state/page/checking';
import { useNavigate, useOpenDialog } from '../../state/page/use-page';
import { chartRoute } from '../../ui/chart/chart-route';
import { Button } from '../../ui/controls';
import { type ChartActionsProps, OwnRows } from './own-rows';

/** The row of buttons below a chart. */
export function ChartActions({ watch, ...props }: ChartActionsProps & { watch(dot: ChartDot): void }): JSX.Element {
  const { spec, chart, show } = props;
  const t = useWords();
  const navigate = useNavigate();
  const openDialog = useOpenDialog();
  const isRandom = spec.id === 'random-faults';
  const hasMost = spec.doublings >= chartLimits.doublings;
  const slowest = chart?.headline && chart.slowest;
  const check = (): void =>
    navigate(routeFor({ protocol: variantIn(spec) ?? '', own: null, goal: null, rule: null }), {
      back: chartRoute(spec),
    });
  return (
    <div className="experiment-actions">
      {spec.setup !== null && (
        <Button kind="primary" disabled={!slowest} onClick={() => slowest && watch(slowest)}>
          {t('experiments.page.slowest')}
        </Button>
      )}
      <OwnRows {...props} />
      {isRandom && (
        <button type="button" className="text-link" onClick={check}>
          {t('experiments.page.check')}
        </button>
      )}
      <span className="experiment-gap" />
      {isRandom ? (
        <Button onClick={() => show({ ...spec, seed: (spec.seed + 1) % (chartLimits.seed + 1) })}>
          {t('experiments.page.again')}
        </Button>
      ) : (
        // A disabled button would lose the focus.
        <Button aria-disabled={hasMost} onClick={() => hasMost || show({ ...spec, doublings: spec.doublings + 1 })}>
          {t(hasMost ? 'experiments.page.most' : 'experiments.page.more')}
        </Button>
      )}
      <Button data-testid="add-to-lecture" onClick={() => openDialog('lecture')}>
        {t('story.addToLecture')}
      </Button>
      <Button data-testid="export-chart" onClick={() => openDialog('export')}>
        {t('story.export')}
      </Button>
    </div>
  );
}
