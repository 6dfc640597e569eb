const endsOf = (text: string): readonly string[] => text.split('..').map((end) => end.trim());

/** Bare numbers are milliseconds, except next to another unit: `1..2s` could begin at 1 ms or at 1 s. */
export function withUnits(text: string): string {
  const ends = endsOf(text).map((end) => /^(-?[\d.]+) ?(?:ms)?$/.exec(end)?.[1]);
  return ends.includes(undefined) ? text : ends.map((end) => `${end}ms`).join('..');
}

/** Whether one end of a range has no unit, and the other has one that leaves it unclear. */
export function lacksOneUnit(text: string): boolean {
  const ends = endsOf(text);
  return (
    ends.length === 2 &&
    ends.some((end) => /^[\d.]+$/.test(end)) &&
    ends.some((end) => /^[\d.]+ ?(?:us|s|min)$/.test(end))
  );
}
