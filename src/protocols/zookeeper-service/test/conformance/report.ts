import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { compared, differing, type Row, report } from '../../../shared/test/report';
import { type RecordedCase, casesOf as sharedCases } from '../../../zookeeper/test/conformance/recording';
import type { Fields } from './ensemble';

export { outside, type Row } from '../../../shared/test/report';

/** Declares the test that no case differs, and that the committed report lists exactly these cases. */
export function itConforms(name: string, rowsOf: () => readonly Row[]): void {
  it(`${name.replaceAll('-', ' ')}: does what ZooKeeper does`, async () => {
    const rows = rowsOf();
    expect(differing(rows)).toEqual([]);
    await expect(report(rows)).toMatchFileSnapshot(`./reports/${name}.txt`);
  });
}

export type Case<Outcome = Fields, Step = Fields> = Omit<RecordedCase<Outcome>, 'steps'> & {
  readonly steps: readonly (Step & { readonly do: string })[];
};

/** The package `zookeeper` has these recordings too. */
const isShared = (file: string): boolean => /^[deijpx]_/.test(file);

export const casesOf = <Outcome = Fields, Step = Fields>(file: string): readonly Case<Outcome, Step>[] =>
  isShared(file)
    ? sharedCases(file)
    : JSON.parse(readFileSync(new URL(`./data/${file}`, import.meta.url), 'utf8')).cases;

export function caseOf<Outcome = Fields, Step = Fields>(file: string, id: string): Case<Outcome, Step> {
  const found = casesOf<Outcome, Step>(file).find((each) => each.id === id);
  if (found === undefined) throw new Error(`${file} has the case ${id}`);
  return found;
}

/** Compares every recorded value with ours of the same name. `note` says what is not compared. */
export function rowOf(id: string, title: string, recorded: object, ours: Fields, note?: string): Row {
  const wrong = Object.entries(recorded).filter(([name, value]) => !isDeepStrictEqual(value, ours[name]));
  const row = compared(id, title, {
    recorded: Object.fromEntries(wrong),
    ours: Object.fromEntries(wrong.map(([name]) => [name, ours[name]])),
  });
  return wrong.length === 0 && note !== undefined ? { ...row, reason: note } : row;
}

export const numbered = (id: string, index: number): string => `${id}/${String(index).padStart(2, '0')}`;

export const without = (values: object, ...names: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(values).filter(([name]) => !names.includes(name)));

export const mapValues = <T, U>(values: Readonly<Record<string, T>>, change: (value: T, name: string) => U) =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, change(value, name)]));
