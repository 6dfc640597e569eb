import { type ComponentType, type JSX, useCallback, useEffect, useState } from 'react';
import type { ChartData } from '../../engine/experiments/chart-data';
import { type ChartSpec, defaultSpec, printSpec, variantIn, variantsOf } from '../../engine/experiments/chart-spec';
import { loadExperimentTexts } from '../../engine/i18n/load-experiment-texts';
import { useWords } from '../../engine/i18n/use-words';
import type { PageStore } from '../../state/page/contract';
import type { RouteTo } from '../../state/page/route';
import { useDialogId, useNavigate, usePageStore } from '../../state/page/use-page';
import { chartRoute, specAt } from '../../ui/chart/chart-route';
import { DotChart } from '../../ui/chart/dot-chart';
import { loadChart } from '../../ui/chart/load-chart';
import { useChart } from '../../ui/chart/use-chart';
import { Button, Notice, Tabs } from '../../ui/controls';
import { useLoaded } from '../../ui/late/use-loaded';
import { useHeading } from '../../ui/screen/use-heading';
import { loadedRegistry } from '../registry';
import { ChartActions } from './chart-actions';
import { ExperimentFrame } from './experiment-frame';
import { ExportChart } from './export-chart';
import { useWatching } from './use-watching';

/** The screen of the experiments. */
export async function experimentOver(page: PageStore): Promise<ComponentType<RouteTo<'experiment'>>> {
  await loadExperimentTexts(page.getState().language);
  // biome-ignore lint/correctness/noComponentHookFactories: made once, when its code loads
  return function Experiment(route) {
    const t = useWords();
    const spec = specAt(route);
    if (spec.ok) return <Chart spec={spec.value} />;
    return (
      <ExperimentFrame current={null} headline={t('experiments.page.badLink')}>
        <Notice tone="error">{t(spec.problem)}</Notice>
      </ExperimentFrame>
    );
  };
}

function Chart({ spec }: { readonly spec: ChartSpec }): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const navigate = useNavigate();
  const dialog = useDialogId();
  const { id } = spec;
  const [attempt, setAttempt] = useState(0);
  const needs = printSpec({ ...defaultSpec(id), setup: spec.setup });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the rest of the spec needs no other protocols
  const load = useCallback(() => loadChart(spec, loadedRegistry(), page.getState().language), [needs, page]);
  const { data: entries, hasFailed } = useLoaded(load, attempt);
  const [stoppedSpec, setStoppedSpec] = useState<string | null>(null);
  // An export needs the whole chart.
  const isStopped = stoppedSpec === printSpec(spec) && dialog !== 'export' && dialog !== 'share';
  const state = useChart(spec, entries, undefined, isStopped);
  const drawn = state.status === 'drawn' ? state : null;
  const { watched, isOpening, watch } = useWatching(printSpec(spec), drawn);
  const question = t(`experiments.${id}.question`);
  const headline = drawn?.chart.headline ? t(drawn.chart.headline) : question;
  useHeading(question);
  useSpeakerNotes(question, headline, drawn?.chart.headline && drawn.chart.reason ? t(drawn.chart.reason) : '');
  const show = (next: ChartSpec): void => navigate(chartRoute(next));
  const variants = spec.setup === null ? variantsOf[id] : [];
  return (
    <>
      <ExperimentFrame
        current={id}
        headline={headline}
        below={
          <Reason
            chart={drawn?.chart ?? null}
            task={isOpening ? 'opening' : state.status === 'planning' && !hasFailed ? 'preparing' : null}
            isStopped={isStopped}
            onPress={() => setStoppedSpec(isStopped ? null : printSpec(spec))}
          />
        }
        tabs={
          variants.length > 0 && (
            <Tabs
              label={t('experiments.page.variant')}
              value={variantIn(spec)}
              values={variants}
              say={(variant) => t(`experiments.page.variant.${id === 'distance' ? 'pair.' : ''}${variant}`)}
              choose={(variant) => show({ ...spec, variant })}
            />
          )
        }
      >
        {hasFailed && (
          <Notice tone="error">
            <p>{t('app.late.missing')}</p>
            <Button onClick={() => setAttempt(attempt + 1)}>{t('experiments.page.retry')}</Button>
          </Notice>
        )}
        {state.status === 'refused' && (
          <Notice tone="error">
            <p>{t(state.problem)}</p>
            <Button onClick={() => show(defaultSpec(id))}>{t('experiments.page.usual')}</Button>
          </Notice>
        )}
        {drawn ? <DotChart chart={drawn.chart} onDot={watch} watched={watched} /> : <div className="experiment-gap" />}
        {state.status !== 'refused' && (
          <ChartActions key={id} spec={spec} chart={drawn?.chart ?? null} entries={entries} show={show} watch={watch} />
        )}
      </ExperimentFrame>
      {(dialog === 'export' || dialog === 'share') && <ExportChart spec={spec} drawn={drawn} />}
    </>
  );
}

interface ReasonProps {
  readonly chart: ChartData | null;
  /** What the page does besides the runs. */
  readonly task: 'preparing' | 'opening' | null;
  readonly isStopped: boolean;
  /** Cancels the runs, or continues them. */
  onPress(): void;
}

/** The reason keeps its room while the progress shows over it, so the chart does not move. */
function Reason({ chart, task, isStopped, onPress }: ReasonProps): JSX.Element {
  const t = useWords();
  const counted =
    chart &&
    !chart.headline &&
    t(`experiments.page.${isStopped ? 'stopped' : 'progress'}`, { done: chart.done, total: chart.total });
  const progress = task === null ? counted : t(`experiments.page.${task}`);
  return (
    <div className="experiment-reason">
      {chart && (
        <p data-hidden={progress ? true : undefined}>
          {chart.reason && t(chart.reason)} {t('experiments.page.hint')}
        </p>
      )}
      {progress && (
        <p>
          {progress}
          {task === null && ' · '}
          {task === null && (
            <button type="button" className="text-link" onClick={onPress}>
              {t(isStopped ? 'app.continue' : 'app.cancel')}
            </button>
          )}
        </p>
      )}
      <span className="visually-hidden" role="status">
        {chart?.headline && t(chart.headline)}
      </span>
    </div>
  );
}

function useSpeakerNotes(title: string, says: string, because: string): void {
  const page = usePageStore();
  useEffect(() => {
    const runs = [{ name: title, now: { says, because }, next: null, nextChapter: null }];
    page.setState({ cover: { title, runs, about: [], isCover: true } });
    return () => page.setState({ cover: null });
  }, [page, title, says, because]);
}
