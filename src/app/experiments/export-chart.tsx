import { type JSX, useState } from 'react';
import { type ChartSpec, variantIn } from '../../engine/experiments/chart-spec';
import { useWords } from '../../engine/i18n/use-words';
import { addressOf } from '../../state/page/routes';
import { chartRoute } from '../../ui/chart/chart-route';
import { Button, Notice } from '../../ui/controls';
import { Dialog } from '../../ui/controls/dialog';
import { CopyField } from '../../ui/files/copy-field';
import { fileNameOf } from '../../ui/files/file-name';
import { LinkNote } from '../../ui/files/link-note';
import { useLinkBase } from '../../ui/files/public-address';
import { saveFile } from '../../ui/files/save-file';
import { type ChartFormat, chartFile, chartFormats } from './chart-file';
import type { DrawnChart } from './use-watching';
import '../../features/share/ui/share-dialog.css';

interface ExportChartProps {
  readonly spec: ChartSpec;
  readonly drawn: DrawnChart | null;
}

/** The files and the link of a chart. While a chart shows, this replaces the dialog Export of the run. */
export function ExportChart({ spec, drawn }: ExportChartProps): JSX.Element {
  const t = useWords();
  const base = useLinkBase();
  const [hasFailed, setFailed] = useState(false);
  const link = base && base + addressOf(chartRoute(spec));
  const complete = drawn?.chart.headline ? drawn : null;
  const save = (format: ChartFormat): void => {
    setFailed(false);
    if (complete === null) return;
    const name = fileNameOf(t(complete.chart.question), (spec.setup === null && variantIn(spec)) || '');
    chartFile(complete, format, t).then(
      (blob) => saveFile(`${name}.${format}`, blob),
      () => setFailed(true),
    );
  };
  return (
    <Dialog id="export-chart" title={t('experiments.page.export')}>
      <div className="field-row">
        {chartFormats.map((format) => (
          <Button
            key={format}
            disabled={complete === null}
            data-testid={`export-${format}`}
            onClick={() => save(format)}
          >
            {t(`experiments.page.format.${format}`)}
          </Button>
        ))}
      </div>
      {drawn && !complete && (
        <p>{t('experiments.page.progress', { done: drawn.chart.done, total: drawn.chart.total })}</p>
      )}
      {hasFailed && <Notice tone="error">{t('experiments.page.notSaved')}</Notice>}
      <p>{t('experiments.page.link')}</p>
      {link && <CopyField id="link" label={t('share.link')} text={link} />}
      <LinkNote link={link} />
    </Dialog>
  );
}
