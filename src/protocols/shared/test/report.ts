import { isDeepStrictEqual } from 'node:util';

/** Whether this project behaves like another implementation in a recorded case. `outside` means that it does not try to. */
export type Verdict = 'equal' | 'differs' | 'outside';

/** One case of a report. The reason explains a difference, why the case is outside, or what it does not compare. */
export interface Row {
  readonly id: string;
  readonly title: string;
  readonly verdict: Verdict;
  readonly reason?: string;
}

/** The row of a case that ran. If the values differ, the reason shows both. */
export function compared(
  id: string,
  title: string,
  values: { readonly recorded: unknown; readonly ours: unknown },
): Row {
  if (isDeepStrictEqual(values.ours, values.recorded)) return { id, title, verdict: 'equal' };
  const reason = `recorded ${JSON.stringify(values.recorded)}, ours ${JSON.stringify(values.ours)}`;
  return { id, title, verdict: 'differs', reason };
}

/** The row of a case that was not run. */
export const outside = (id: string, title: string, reason: string): Row => ({ id, title, verdict: 'outside', reason });

/** The rows that fail a conformance test. */
export const differing = (rows: readonly Row[]): readonly Row[] => rows.filter((row) => row.verdict === 'differs');

/** The report as text: a line for each row, and the totals. */
export function report(rows: readonly Row[]): string {
  const count = (verdict: Verdict) => rows.filter((row) => row.verdict === verdict).length;
  const lines = rows.map(({ id, title, verdict, reason }) =>
    [verdict.padEnd(7), id, printable(title), ...(reason === undefined ? [] : ['—', printable(reason)])].join(' '),
  );
  const totals = `${rows.length} cases: ${count('equal')} equal, ${count('differs')} differ, ${count('outside')} outside`;
  return [...lines, '', totals, ''].join('\n');
}

/** Shortens long values, and escapes characters that editors might change. */
function printable(text: string): string {
  const short = text.length > 300 ? `${text.slice(0, 300)}…` : text;
  return short.replace(
    /[^\x20-\x7e—…’é]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
