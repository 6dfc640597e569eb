import type { Ends } from '../../../engine/contract/time-settings';
import type { Translate } from '../../../engine/i18n/translator';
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

/** Reads `200`, `200 ms` and `0.2s`, to the microsecond. Anything else is NaN. */
function numberIn(text: string, { unit }: Slider): number {
  const [, digits, typedUnit] = /^(\d+\.?\d*|\.\d+) *(ms|s)?$/.exec(text.normalize('NFKC').trim().toLowerCase()) ?? [];
  if (unit === 'ticks' && typedUnit !== undefined) return Number.NaN;
  return Math.round(Number(digits) * (typedUnit === 's' ? 1e6 : 1e3)) / 1e3;
}
