import { isRecord } from './fields';

/** Those of the keys that a map of the front matter has, with their values. */
export const pickFields = (map: unknown, keys: readonly string[]): Readonly<Record<string, unknown>> =>
  Object.fromEntries(Object.entries(isRecord(map) ? map : {}).filter(([key]) => keys.includes(key)));
