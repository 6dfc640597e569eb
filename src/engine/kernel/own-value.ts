/** Like `table[key]`, for keys from the user: every object inherits `constructor`, `__proto__` and others. */
export const ownValue = <T>(table: Readonly<Record<string, T>>, key: string): T | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined;
