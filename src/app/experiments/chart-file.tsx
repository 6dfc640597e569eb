import type { JSX } from 'react';
import { resultsCsv } from '../../engine/experiments/result-files';
import { resultsOf } from '../../engine/experiments/run-chart';
import type { Translate } from '../../engine/i18n/translator';
import { textWidth } from '../../engine/text/text-width';
import { measurementsFor } from '../../ui/chart/chart-memory';
import { PrintedChart } from '../../ui/chart/printed-chart';
import type { DrawnChart } from './use-watching';

export const chartFormats = ['svg', 'png', 'csv'] as const;
export type ChartFormat = (typeof chartFormats)[number];

/** A picture does not depend on the window or the theme. */
const room = { width: 1200, height: 620, textSize: 20 };

/** A complete chart as a file. It rejects if the code for pictures does not load. */
export async function chartFile({ chart, plan }: DrawnChart, format: ChartFormat, t: Translate): Promise<Blob> {
  if (format === 'csv')
    return new Blob([resultsCsv(resultsOf(plan, measurementsFor(plan.spec)))], { type: 'text/csv' });
  const { figureFile, fontText, openEasel, rasterOf } = await import('../../features/share/pictures');
  const drawings = [
    <Heading
      key="heading"
      headline={t(chart.headline ?? chart.question)}
      reason={chart.reason ? t(chart.reason) : ''}
    />,
    <PrintedChart key="chart" chart={chart} {...room} />,
  ];
  const look = { title: t(chart.question), t, font: await fontText() };
  const easel = openEasel(document);
  try {
    const svg = await figureFile(drawings, look, { easel, pixels: rasterOf(document, 0.5).pixels });
    return format === 'svg' ? new Blob([svg], { type: 'image/svg+xml' }) : await rasterOf(document, 2).png(svg);
  } finally {
    easel.close();
  }
}

function Heading({ headline, reason }: Readonly<Record<'headline' | 'reason', string>>): JSX.Element {
  const fitting = (text: string, most: number): number => Math.min(most, room.width / textWidth(text, 1.08, true));
  return (
    <svg role="presentation" viewBox={`0 0 ${room.width} 84`}>
      <text y={36} fontSize={fitting(headline, 34)} fontWeight={700} fill="var(--ink)">
        {headline}
      </text>
      <text y={72} fontSize={fitting(reason, 22)} fill="var(--ink-2)">
        {reason}
      </text>
    </svg>
  );
}
