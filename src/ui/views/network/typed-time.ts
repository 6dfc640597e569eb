import type { Ends } from '../../../engine/contract/time-settings';
import type { Translate } from '../../../engine/i18n/translator';
import { readNumber, readTime } from '../../../engine/text/read-quantity';
import { nameOf, type Slider, unitOf, withEnd } from './sliders';

/** The texts in the fields of a slider. Null for a field that the user has not changed. */
export type Typed = readonly [low: string | null, high: string | null];

export type ReadTyped = { readonly ok: true; readonly value: Ends } | { readonly ok: false; readonly error: string };

/** If only one end is typed, it pushes the other. */
export function readTyped(slider: Slider, typed: Typed, t: Translate): ReadTyped {
  const { from, to, isWhole } = slider.limits;
  const refuse = (id: string): ReadTyped => ({
    ok: false,
    error: t(id, { name: nameOf(slider, t), from: String(from), to: String(to), unit: unitOf(slider, to, t) }),
  });
  const [low = null, high = null] = typed.map((text) => (text === null ? null : numberIn(text, slider)));
  const isValid = (end: number | null): boolean =>
    end === null || (end >= from && end <= to && (!isWhole || Number.isInteger(end)));
  if (!isValid(low) || !isValid(high)) return refuse(isWhole ? 'network.error.whole' : 'network.error.number');
  const value = endsOf(slider, low, high);
  if (value[0] > value[1]) return refuse('network.error.order');
  const conflict = slider.conflict(value);
  return conflict === null ? { ok: true, value } : refuse(conflict);
}

function endsOf(slider: Slider, low: number | null, high: number | null): Ends {
  if (low === null) return high === null ? slider.value : withEnd(slider, 'high', high);
  if (!slider.isRange) return [low, low];
  return high === null ? withEnd(slider, 'low', low) : [low, high];
}

/** The number in the unit of the slider, to three decimals. NaN if there is none. Ticks take no unit. */
function numberIn(text: string, { unit }: Slider): number {
  if (unit === 'ticks' && readNumber(text) === null) return Number.NaN;
  return (readTime(text, { to: Number.POSITIVE_INFINITY }) ?? Number.NaN) / 1000;
}
