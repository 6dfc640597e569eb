import type { JSX } from 'react';
import { loadNetworkTexts } from '../../../engine/i18n/load-network-texts';
import { useWords } from '../../../engine/i18n/use-words';
import { networkOf } from '../../../engine/runs/network';
import { writeShare } from '../../../engine/text/share';
import type { PrintedView, PrintedViewProps, PrintRequest } from '../../layout/printed-view';
import { rulerOf, ticksOf } from './ruler';
import { inMs, isTooShort, nameOf, type Slider, slidersOf, timeText, valueText } from './sliders';

export async function loadPrinted({ language }: PrintRequest): Promise<PrintedView> {
  await loadNetworkTexts(language);
  return PrintedNetwork;
}

const [drawnWidth, textSize, pitch] = [1100, 22, 42];
const [nameEnd, rulerLeft, rulerWidth] = [210, 430, 640];
/** The label of a shaded part needs this much of it. */
const labelWidth = 190;

/** The sliders without their controls. */
function PrintedNetwork({ trace: { setup }, entry, width, height }: PrintedViewProps): JSX.Element {
  const t = useWords();
  const network = networkOf({ entry, setup });
  const sliders = slidersOf({ entry, setup }, network);
  const ruler = rulerOf(sliders).range([rulerLeft, rulerLeft + rulerWidth]);
  const bottom = sliders.length * pitch;
  const remarks = [
    ...(network.loss > 0 ? [`${t('network.loss')} ${writeShare(network.loss)}`] : []),
    ...(network.heartbeatsWait ? [t('network.heartbeatsWait')] : []),
  ];
  const drawnHeight = bottom + pitch * (remarks.length > 0 ? 2 : 1);
  return (
    <svg role="presentation" viewBox={`0 0 ${drawnWidth} ${drawnHeight}`} width={width} height={height}>
      <g fontSize={textSize} fill="var(--ink)">
        {ticksOf(ruler)
          .filter(({ isMajor }) => isMajor)
          .map(({ ms }) => (
            <g key={ms} transform={`translate(${ruler(ms)} 0)`}>
              <line y2={bottom} stroke="var(--hair)" />
              <text y={bottom + textSize} textAnchor="middle" fill="var(--ink-2)">
                {timeText(ms)}
              </text>
            </g>
          ))}
        {sliders.map((slider, i) => (
          <g key={slider.key} transform={`translate(0 ${(i + 0.5) * pitch})`}>
            <PrintedSlider slider={slider} xOf={ruler} />
          </g>
        ))}
        {remarks.length > 0 && (
          <text x={rulerLeft} y={drawnHeight - textSize}>
            {remarks.join(' · ')}
          </text>
        )}
      </g>
    </svg>
  );
}

function PrintedSlider({ slider, xOf }: { readonly slider: Slider; xOf(ms: number): number }): JSX.Element {
  const t = useWords();
  const [low = 0, high = 0] = inMs(slider).map((ms) => xOf(ms));
  const shade = xOf(slider.neededMs ?? 0) - rulerLeft;
  const colour = `var(${isTooShort(slider) ? '--bad' : slider.group === 'hardware' ? '--e1' : '--vote-ink'})`;
  const baseline = 0.35 * textSize;
  return (
    <>
      <text x={nameEnd} y={baseline} textAnchor="end" fontWeight={600}>
        {nameOf(slider, t)}
      </text>
      <text x={nameEnd + textSize} y={baseline}>
        {valueText(slider, t)}
      </text>
      {shade > 0 && <rect x={rulerLeft} y={-15} width={shade} height={30} fill="var(--bad-soft)" />}
      {Math.min(shade, low - rulerLeft) > labelWidth && (
        <text x={rulerLeft + 8} y={baseline} fill="var(--bad)">
          {t('network.tooShort')}
        </text>
      )}
      <line x1={low} x2={high} stroke={colour} strokeWidth={12} />
      {[...new Set([low, high])].map((x) => (
        <circle key={x} cx={x} r={10} fill="var(--paper)" stroke={colour} strokeWidth={4} />
      ))}
    </>
  );
}
