import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Notice } from '../../../engine/runs/notice';
import type { ScenarioSource } from '../../../engine/runs/registry';
import type { Source } from '../../../engine/scenario/cut';
import { cutScenario } from '../../../engine/scenario/front-matter';
import { perform } from '../../../engine/scenario/play';
import type { Diagnostic } from '../../../engine/scenario/problem';
import { shortFound } from '../../../engine/scenario/problem';
import { readParts } from '../../../engine/scenario/script';

/** A scenario from a file of the user. It is null if the file has a mistake. `notice` names the first problem. */
interface ScenarioFile {
  readonly scenario: ScenarioSource | null;
  readonly notice: Notice | null;
}

/** Reads a scenario and runs it once, like the command line. A scenario can run even if an expectation fails, or with a warning. */
export function readScenarioFile(source: Source, entries: readonly ProtocolEntry[]): ScenarioFile {
  const { file } = source;
  // An empty text is a valid scenario, but a file without a text is a mistake.
  if (source.text.trim() === '') return { scenario: null, notice: { kind: 'error', id: 'import.empty', values: {} } };
  const cut = cutScenario(source);
  if (!cut.ok) return mistake(cut.problems[0]);
  const read = readParts({ ...cut, file }, entries);
  if (!read.ok) return mistake(read.problems[0]);
  const { refused, unreached, failedExpectations } = perform(read.script);
  const stopped = refused ?? unreached;
  if (stopped !== null) return mistake(stopped);
  const [failure] = failedExpectations.map(({ command: { place, text }, outcome }): Notice => {
    const found = outcome.type === 'expected' ? outcome.found : '';
    return { kind: 'error', id: 'import.expectation', values: { file, line: place.line, wanted: text, found } };
  });
  const notice = failure ?? mistake(read.script.warnings[0]).notice;
  return { scenario: { id: file.replace(/\.txt$/i, ''), parts: cut.parts }, notice };
}

function mistake(problem: Diagnostic | undefined): ScenarioFile {
  if (problem === undefined) return { scenario: null, notice: null };
  const { file, line, found, expected } = problem;
  const values = { file, line, found: shortFound(found), isCut: found === '' };
  return { scenario: null, notice: { kind: 'error', id: 'import.scenario', values, expected } };
}
