import type { NumberLimits } from '../../../engine/contract/setup-form';
import type { Ends, Network, TimeNote } from '../../../engine/contract/time-settings';
import type { Translate } from '../../../engine/i18n/translator';
import type { Cluster } from '../../../engine/runs/before-joins';

/** One time of a network, as the view shows it. `value` and `limits` have its `unit`. */
export interface Slider extends TimeNote {
  readonly group: 'hardware' | 'protocol';
  readonly value: Ends;
  readonly isRange: boolean;
  readonly unit: 'ms' | 'ticks';
  readonly msPerUnit: number;
  readonly limits: NumberLimits;
  /** The network in which this slider has another value. */
  withValue(value: Ends): Network;
  /** The id of a text that says why the other settings forbid this value, or null. */
  conflict(value: Ends): string | null;
}

const hardwareLimits: NumberLimits = { from: 0, to: 60_000, isWhole: false };

/** The latency, the disks, and the settings of the protocol. `network` can differ from that of the cluster. */
export function slidersOf({ entry, setup }: Cluster, network: Network): readonly Slider[] {
  const hardware = (['latency', 'disk'] as const).map(
    (key): Slider => ({
      key,
      label: `network.${key}`,
      hint: `network.hint.${key}`,
      group: 'hardware',
      value: network[key],
      isRange: true,
      unit: 'ms',
      msPerUnit: 1,
      limits: hardwareLimits,
      withValue: (value) => ({ ...network, [key]: value }),
      conflict: () => null,
    }),
  );
  const settings = entry.sizing?.times;
  if (settings === undefined) return hardware;
  const tickMs = network.times[settings.tick ?? '']?.[0] ?? 1;
  const notes = settings.notes(network, setup.config);
  const plainNotes = settings.rows
    .filter(({ key }) => !notes.some((note) => note.key === key))
    .map(({ key, role }): TimeNote => ({ key, hint: `network.hint.${role}` }));
  const unused = settings.unusedIn?.(setup.config) ?? [];
  const own = [...notes, ...plainNotes].flatMap((note): readonly Slider[] => {
    const row = settings.rows.find(({ key }) => key === note.key);
    if (row === undefined || unused.includes(row.key)) return [];
    const { key, initial, isRange, unit, limits } = row;
    const timesWith = (value: Ends): Network['times'] => ({ ...network.times, [key]: value });
    return [
      {
        ...note,
        group: 'protocol',
        value: network.times[key] ?? initial,
        isRange,
        unit,
        msPerUnit: unit === 'ticks' ? tickMs : 1,
        limits,
        withValue: (value) => ({ ...network, times: timesWith(value) }),
        conflict: (value) => settings.conflict?.(timesWith(value)) ?? null,
      },
    ];
  });
  return [...hardware, ...own];
}

/** Sets one end, which pushes the other. A timeout then keeps the ratio of its ends, because equal ends split every vote. */
export function withEnd({ value: [low, high], group, limits }: Slider, end: 'low' | 'high', to: number): Ends {
  const ratio = group === 'protocol' ? high / low : 1;
  const pushed = (value: number): number => Math.max(limits.from, Math.min(limits.to, Number(value.toFixed(3))));
  if (end === 'low') return [to, to <= high ? high : pushed(to * ratio)];
  return [to >= low ? low : pushed(to / ratio), to];
}

export const inMs = ({ value: [low, high], msPerUnit }: Slider): Ends => [low * msPerUnit, high * msPerUnit];

/** Whether a timeout reaches into its shaded part. */
export const isTooShort = (slider: Slider): boolean => inMs(slider)[0] <= (slider.neededMs ?? -1);

export const nameOf = ({ label, key }: Slider, t: Translate): string => (label === undefined ? key : t(label));

export const unitOf = ({ unit }: Slider, count: number, t: Translate): string =>
  unit === 'ms' ? unit : t('network.ticks', { count });

export const numberText = (value: number): string => String(Number(value.toFixed(3)));

/** "56 ms", "2.25 s" or "150–300 ms". It does not round, because a millisecond can decide whether a timeout is too short. */
export function timeText(low: number, high = low): string {
  const [per, unit] = low >= 1000 && low % 10 === 0 && high % 10 === 0 ? [1000, 's'] : [1, 'ms'];
  return `${[...new Set([low, high])].map((ms) => numberText(ms / per)).join('–')} ${unit}`;
}

export function valueText(slider: Slider, t: Translate): string {
  const [time, [count]] = [timeText(...inMs(slider)), slider.value];
  return slider.unit === 'ms' ? time : `${count} ${unitOf(slider, count, t)} = ${time}`;
}

/** What a slider means, or how long its timeout has to wait. */
export function hintOf(slider: Slider, t: Translate): readonly string[] {
  const values = Object.entries(slider.values ?? {}).map(([name, ms]) => [name, timeText(ms)]);
  const verdict = isTooShort(slider) ? [t('network.isTooShort', { time: timeText(inMs(slider)[0]) })] : [];
  return [t(slider.hint, Object.fromEntries(values)), ...verdict];
}

/** The slider to explain while the user points at none: a timeout that is too short, or else the first timeout. */
export const mostTelling = (sliders: readonly Slider[]): Slider | undefined =>
  sliders.find(isTooShort) ?? sliders.find(({ neededMs }) => neededMs !== undefined);
