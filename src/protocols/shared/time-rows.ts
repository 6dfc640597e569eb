import type { Ends, TimeSetting } from '../../engine/contract/time-settings';
import type { Setting } from './settings';

/** The rows of a table of settings that are times. */
export const timeRows = (settings: Readonly<Record<string, Setting<unknown>>>): readonly TimeSetting[] =>
  Object.entries(settings).flatMap(([key, { shape, initial, read, write }]) => {
    if (shape.kind !== 'time') return [];
    return {
      ...shape,
      key,
      initial: endsOf(initial),
      read: (value: unknown) => endsOf(read({ value, path: [], problems: [] })),
      write: (ends: Ends) => write(shape.isRange ? ends : ends[0]),
    };
  });

const endsOf = (value: unknown): Ends => (Array.isArray(value) ? [value[0], value[1]] : [Number(value), Number(value)]);
