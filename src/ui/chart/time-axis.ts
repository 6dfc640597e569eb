import { type ScaleContinuousNumeric, scaleLinear, scaleLog } from 'd3-scale';
import type { Axis } from '../../engine/experiments/chart-data';
import type { Translate } from '../../engine/i18n/translator';
import { textWidth } from '../../engine/text/text-width';

interface Span {
  readonly left: number;
  readonly right: number;
}

export interface TimeAxis extends Span {
  /** From milliseconds to pixels. A time beyond the axis is at its end. */
  readonly scale: ScaleContinuousNumeric<number, number>;
  readonly ticks: readonly number[];
  /** The middle of the place for runs that have passed their limit. */
  readonly longerX: number;
}

export const tickText = (ms: number): string => (ms === 0 ? '0' : ms < 1000 ? `${ms} ms` : `${ms / 1000} s`);

/** It has as many ticks as fit without touching. */
export function timeAxisOf(axis: Axis, room: Span & { readonly textSize: number }, t: Translate): TimeAxis {
  const { right, textSize } = room;
  const widthOf = (ms: number): number => textWidth(tickText(ms), textSize);
  const left = Math.max(room.left, widthOf(axis.fromMs) / 2 + 1);
  const longer = axis.hasLonger ? textWidth(t('experiments.chart.longer'), textSize) : 0;
  const end = right - widthOf(axis.toMs) / 2 - (axis.hasLonger ? longer + textSize : 0);
  const scale = (axis.scale === 'log' ? scaleLog() : scaleLinear())
    .domain([axis.fromMs, axis.toMs])
    .range([left, Math.max(left + 1, end)])
    .clamp(true);
  const all =
    axis.scale === 'log'
      ? scale.ticks(20).filter((ms) => Number.isInteger(Math.log10(ms)) || ms === axis.toMs)
      : scale.ticks(Math.max(2, Math.min(8, (end - left) / (5.5 * textSize))));
  const ticks: number[] = [];
  for (const ms of all) {
    const last = ticks.at(-1);
    if (last === undefined || scale(ms) - scale(last) > (widthOf(ms) + widthOf(last)) / 2 + 4) ticks.push(ms);
  }
  return { left, right, scale, ticks, longerX: right - longer / 2 };
}
