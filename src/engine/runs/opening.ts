import type { Portrait } from '../contract/describe';
import type { ProtocolEntry } from '../contract/entry';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import { entryNamed } from '../scenario/entry-named';
import { notesIn, perform } from '../scenario/play';
import type { Diagnostic } from '../scenario/problem';
import { type ReadScript, readParts, type Script } from '../scenario/script';
import type { AnyTrace } from './any-trace';
import type { Note } from './made-run';
import type { CommandProblem } from './notice';
import type { Registry, ScenarioSource } from './registry';

/** Each opened run has a scenario object of its own. So the page can tell it from an earlier run of the same scenario, and keeps both. */
export const anew = (source: ScenarioSource): ScenarioSource => ({ ...source });

export type OpenScenario = (OpenRun & { readonly ok: true }) | { readonly ok: false; readonly problem: CommandProblem };

export function openScenario(source: ScenarioSource, { entries }: Pick<Registry, 'entries'>): OpenScenario {
  const read = readParts({ file: source.id, parts: source.parts }, entries);
  if (!read.ok) return { ok: false, problem: problemIn(source, read.problems[0]) };
  const { script } = read;
  const entry = entries.find(({ protocol }) => protocol.id === script.entry.protocol.id);
  if (entry === undefined) return { ok: false, problem: problemIn(source, undefined) };
  const { trace, scenes, refused, unreached } = perform(script);
  const stopped = refused ?? unreached;
  return {
    ok: true,
    entry,
    scenario: anew(source),
    trace,
    notes: notesIn({ trace, scenes }),
    problem: stopped === null ? null : problemIn(source, stopped),
  };
}

function problemIn({ id, parts }: ScenarioSource, diagnostic: Diagnostic | undefined): CommandProblem {
  const { line, column, found, expected } = diagnostic ?? { line: 1, column: 1, found: '', expected: unknownProblem };
  return { place: { file: id, line }, line: parts.lines[line - parts.firstLine] ?? '', column, found, expected };
}
const unknownProblem = { id: 'scenario.readable', values: {} };

/** All its texts in every language: question, title, summary and notes. */
export function textsIn(
  source: ScenarioSource,
  { entries }: Pick<Registry, 'entries'>,
): readonly (readonly string[])[] {
  const script = scriptOf(source, entries);
  if (script === null) return [];
  const notes = script.commands.flatMap((command) => (command.verb === 'note' ? Object.values(command.texts) : []));
  return [...[script.question ?? {}, script.title, script.summary].map((texts) => Object.values(texts)), notes];
}

/** The name of its protocol, and the variant that it uses. */
export function protocolOf(
  source: ScenarioSource,
  { entries }: Pick<Registry, 'entries'>,
): { readonly name: Sentence; readonly variant: ReturnType<Portrait<ProtocolTypes>['variant']> } | null {
  // Reading the commands too would take most of the time before the list of questions appears.
  const read = scripts.get(source) ?? readParts({ file: source.id, parts: { ...source.parts, lines: [] } }, entries);
  if (!read.ok) return null;
  const { entry, setup } = read.script;
  const name = { id: `${entry.portrait.catalogue}.name.${entry.protocol.id}`, values: {} };
  return { name, variant: entry.portrait.variant(setup) };
}

/** The text id of its group, such as `zookeeper.group.election`. */
export function groupOf({ parts: { fields } }: ScenarioSource, { entries }: Pick<Registry, 'entries'>): string {
  const entry = entryNamed(entries, String(fields.protocol)) ?? entries[0];
  return `${entry?.portrait.catalogue ?? ''}.group.${fields.group}`;
}

/** The scenario that its author wrote for a comparison with it. */
export function besideOf(source: ScenarioSource, { entries, scenarios }: Registry): ScenarioSource | undefined {
  const wanted = scriptOf(source, entries)?.beside;
  return scenarios.find(({ id }) => id === wanted);
}

/** Whether only two runs together answer the question of this one. */
export const isAboutBoth = ({ parts }: ScenarioSource): boolean => parts.fields.compares !== undefined;

/** Whether two protocols are of one family, such as 2PC and 3PC. Only these have the same commands and words. */
export const areAkin = (one: ProtocolEntry, other: ProtocolEntry | undefined): boolean =>
  one.portrait.catalogue === other?.portrait.catalogue;

const scripts = new WeakMap<ScenarioSource, ReadScript<ProtocolTypes>>();

export function scriptOf(source: ScenarioSource, entries: readonly ProtocolEntry[]): Script<ProtocolTypes> | null {
  const known = scripts.get(source) ?? readParts({ file: source.id, parts: source.parts }, entries);
  scripts.set(source, known);
  return known.ok ? known.script : null;
}

/** The run of a scenario, and why it stopped early. */
export interface OpenRun {
  readonly entry: ProtocolEntry;
  readonly scenario: ScenarioSource;
  readonly trace: AnyTrace;
  readonly notes: readonly Note[];
  readonly problem: CommandProblem | null;
}
