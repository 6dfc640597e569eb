import type { Field } from './fields';

interface ReadRow {
  readonly source: string;
  readonly words: readonly string[];
  readonly fields: readonly Field[];
}

const pointed = /^\d+\.0+$/;

/** A data frame writes 17 as 17.0. */
export const withoutPoint = (text: string): string => (pointed.test(text) ? text.replace(/\..*/, '') : text);

/** No real cluster has such an epoch. */
const largeEpoch = 2 ** 21;

/** The first row with entries that may be whole numbers of a data frame. `17.0` is also a zxid, so only the author knows. */
export function pointedRowIn<Row extends ReadRow>(rows: readonly Row[]): Row | undefined {
  const withCommas = rows.find(({ source }) => /;\d+,0+;\d+,0+(?:;|$)/.test(source));
  const entries = rows.flatMap(({ words }) => words.filter((word) => /\d/.test(word)));
  if (withCommas !== undefined || !entries.every((entry) => pointed.test(entry))) return withCommas;
  return rows.find(({ source, words, fields }) => {
    const entry = words.find((word) => pointed.test(word));
    const epoch = Number(fields.find(({ column }) => column === 'epoch')?.value ?? largeEpoch);
    const count = source.split(/[^\d.]+/).filter((number) => pointed.test(number)).length;
    // A server can be one epoch behind its last zxid, while it synchronizes.
    return entry !== undefined && (count > 1 || Number(entry) > epoch + 1);
  });
}
