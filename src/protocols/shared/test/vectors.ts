import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { perform } from '../../../engine/scenario/play';
import { transcript } from '../../../engine/scenario/transcript';
import { compared, type Row, report } from './report';
import { scriptOf } from './script';

/** The row of a test vector, with what its source expects and what happens here. */
export const row = (id: string, title: string, recorded: unknown, ours: unknown): Row =>
  compared(id, title, { recorded, ours });

/** What the rows of a report cannot compute, by id. */
export interface Remarks {
  /** Why a vector differs. Every difference needs one. */
  readonly differs: Readonly<Record<string, string>>;
  /** What an equal vector does not compare. */
  readonly equal: Readonly<Record<string, string>>;
}

/** Declares the test that every difference has a reason, and that `report.txt` in this folder lists exactly these rows. */
export function itReports(folder: URL, rowsOf: () => readonly Row[], remarks: Remarks): void {
  it('every test vector is a row of the report, and every difference has a reason', async () => {
    const rows = joined(rowsOf()).toSorted((a, b) => (a.id < b.id ? -1 : 1));
    const different = rows.filter(({ verdict }) => verdict === 'differs');
    expect(different.filter(({ id }) => !(id in remarks.differs))).toEqual([]);
    expect(different.map(({ id }) => id)).toEqual(Object.keys(remarks.differs).sort());
    const explained = rows.map((each) => {
      const reasons = [remarks.differs[each.id] ?? remarks.equal[each.id], each.reason].filter(Boolean);
      return reasons.length === 0 ? each : { ...each, reason: reasons.join('; ') };
    });
    await expect(report(explained)).toMatchFileSnapshot(fileURLToPath(new URL('report.txt', folder)));
  });
}

/** A vector can have several cases. It differs if one of them does. */
const joined = (rows: readonly Row[]): readonly Row[] =>
  rows.filter((each) => {
    const cases = rows.filter(({ id }) => id === each.id);
    return each === (cases.find(({ verdict }) => verdict === 'differs') ?? cases[0]);
  });

/** A scenario for one or more vectors. Its expectations are those of their source. */
export interface Run {
  readonly ids: readonly string[];
  readonly title: string;
  readonly text: string;
}

/**
 * Reads a file of scenarios. It begins with the front matter that all of them share. Each has a line `=== IDS: TITLE`, then its own
 * front matter, `---` and its commands. Instead of those, `like: NAME` names a shipped scenario.
 */
export function runsIn(file: URL): readonly Run[] {
  const fieldsOf = (yaml = '') => parse(yaml, { schema: 'failsafe' }) || {};
  const [head, ...blocks] = readFileSync(file, 'utf8').split(/^=== /m);
  const shared = fieldsOf(head);
  return blocks.map((block) => {
    const [, ids = '', title = '', yaml, commands] = /^(.*?): (.*)\n([\s\S]*?)^---\n([\s\S]*)/m.exec(block) ?? [];
    const own = fieldsOf(yaml);
    const start =
      own.like === undefined
        ? `---\n${stringify({ ...shared, ...own, config: { ...shared.config, ...own.config } })}---\nrun 1ms\n`
        : readFileSync(new URL(`../../scenarios/${own.like}.txt`, file), 'utf8');
    const named = own.like === undefined ? title : `${title} (${own.like})`;
    return { ids: ids.split(' '), title: named, text: `${start}${commands?.trimEnd()}\n` };
  });
}

/** Runs a scenario as the command line does. It differs if an expectation fails. */
export function rowsOfRun({ ids, title, text }: Run, entries: readonly ProtocolEntry[]): readonly Row[] {
  const { refused, unreached, failedExpectations, brokenInvariants } = perform(scriptOf(text, entries, ids.join()));
  expect({ ids, refused, unreached, brokenInvariants }).toEqual({
    ...{ ids, refused: null, unreached: null, brokenInvariants: [] },
  });
  const reason = failedExpectations
    .map(({ command, outcome }) => `${command.text}, found ${outcome.type === 'expected' ? outcome.found : ''}`)
    .join('; ');
  return ids.map((id) => (reason === '' ? { id, title, verdict: 'equal' } : { id, title, verdict: 'differs', reason }));
}

/** Declares a golden transcript for each of these runs, in the folder `goldens`. A shipped scenario has one already. */
export function itReplays(folder: URL, runs: readonly Run[], entries: readonly ProtocolEntry[]): void {
  const own = runs.filter(({ text }) => !/^title:/m.test(text));
  it.each(own.map(({ ids, text }) => ({ id: ids[0], text })))('$id matches its golden transcript', async (run) => {
    const script = scriptOf(run.text, entries);
    const words = (id: string, values = {}) =>
      [id.replace(/^scenario\.(\w+\.)?/, ''), ...Object.values(values)].join(' ');
    const lines = transcript(script, perform(script), { language: 'en', words });
    const golden = new URL(`goldens/${run.id?.toLowerCase()}.txt`, folder);
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(fileURLToPath(golden));
  });
}
