import type { VerbHelp } from '../../../engine/contract/dialect';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { lifeOf } from '../../../engine/contract/story';
import { refusal } from '../../../engine/kernel/refusal';
import { nameIn } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { lifeVerbs } from '../../../engine/scenario/command';
import { readerFor, readLine } from '../../../engine/scenario/read-command';
import { lossesFor } from '../../../engine/scenario/read-forget';
import { namesOf } from '../../../engine/scenario/read-who';
import { expectations, fitted, verbs } from '../../../engine/scenario/verbs';
import { conditionWords } from './condition-words';

/** A suggestion for the last word. If the word starts a command, `form` shows the whole command. */
export interface Completion {
  readonly word: string;
  readonly form: string | null;
  /** The id of the text that explains it. */
  readonly help?: string;
}

interface Run {
  readonly entry: ProtocolEntry;
  readonly world: AnyWorld;
}

/** A longer list does not help. */
const mostCompletions = 8;

/** Suggests how the last word could continue. */
export function completionsOf(line: string, run: Run): readonly Completion[] {
  if (asksForHelp(line)) return examplesFor(run);
  const words = line.trimStart().split(/\s+/);
  const last = words[words.length - 1] ?? '';
  const before = words.slice(0, -1).map((word) => word.toLowerCase());
  return candidates(before, run)
    .filter(
      ({ word }) => word.toLowerCase().startsWith(last.toLowerCase()) && word.toLowerCase() !== last.toLowerCase(),
    )
    .filter(({ word }, i, all) => all.findIndex((other) => other.word === word) === i)
    .slice(0, mostCompletions);
}

/** Suggests words for a condition, as breakpoints need it. */
export const completionsOfCondition = (text: string, run: Run): readonly Completion[] =>
  completionsOf(`run until ${text.trimStart()}`, run);

export const asksForHelp = (line: string): boolean => /^\s*(help|\?)\s*$/i.test(line);

/** One example for each command that this run can read. Requests come first, because everybody looks for them. */
function examplesFor({ entry, world }: Run): readonly Completion[] {
  const { setup } = world;
  const requests = entry.dialect.requests.map((help) => ({
    ...help,
    example: `${help.by ?? 'leader'} ${help.example}`,
  }));
  const reader = readerFor(entry, setup);
  // TCP never duplicates a message.
  const usesTcp = Object.keys(entry.protocol.channels).length > 0;
  const possible = verbs
    .filter(({ form }) => !usesTcp || !form.startsWith('duplicate'))
    .filter(({ form }) => entry.protocol.withVoters !== undefined || !form.includes('with voters'));
  return [...requests, ...possible, expectation]
    .map(fitted(entry, setup))
    .filter(({ example }) => readLine(reader, example, { file: '', line: 1 }).ok)
    .map(({ example, help }) => ({ word: example, form: null, help }));
}

const expectation = { form: '', example: 'expect S1 up', help: 'verb-help.expectStatus' };

/** A command that this moment allows: to stop the last process, or to let it run again. */
export function commandNow(world: AnyWorld): string {
  const process = world.processes.at(-1);
  return process === undefined ? '' : `${opposite[lifeOf(process)]} ${nameIn(world, process.id)}`;
}
const opposite = { off: 'start', up: 'crash', down: 'restart', paused: 'resume' } as const;

/** The line with its last word replaced. */
export const complete = (line: string, { word }: Completion): string => `${line.replace(/\S*$/, '')}${word} `;

function candidates(before: readonly string[], { entry, world }: Run): readonly Completion[] {
  const [verb] = before;
  const names = [...Object.keys(entry.dialect.roles), ...world.setup.processes.map(({ name }) => name)];
  const players = names.map(plain);
  const known = verbs.filter(({ form }) => entry.protocol.losses !== undefined || !form.startsWith('forget'));
  if (verb === undefined) return [...firstWords(known.map(fitted(entry, world.setup))), plain('expect'), ...players];
  const isPlayer = players.some(({ word }) => word.toLowerCase() === verb);
  if (isPlayer) return before.length === 1 ? firstWords(entry.dialect.requests) : [];
  if (verb === 'run') return runWords(before.slice(1), names, entry).map(plain);
  if (verb === 'expect')
    return before.length === 1
      ? [...firstWords([...entry.dialect.expectations, ...expectations]), ...players]
      : players;
  if (verb === 'note') return [];
  if (verb === 'forget' && before.length > 1) return before.length === 2 ? lossWords(before[1], { entry, world }) : [];
  if (!lifeVerbs.some((life) => life === verb)) return players;
  const type = refusable.find((each) => each === verb);
  // A role is always a useful word, even if nobody has it now.
  const isPossible = (name: string): boolean => {
    const process = world.setup.processes.find((each) => each.name === name)?.id;
    return type === undefined || process === undefined || refusal(world, { type, process }) === null;
  };
  return players.filter(({ word }) => !before.includes(word.toLowerCase()) && isPossible(word));
}

function lossWords(name: string | undefined, { entry, world: { setup } }: Run): readonly Completion[] {
  const named = namesOf(setup, entry.dialect).get(name ?? '');
  const losses = named === undefined ? [] : lossesFor(entry.protocol, setup, { ...named, column: 0 });
  return losses.flatMap(([what, { plural }]) => (plural === undefined ? [what] : [what, plural])).map(plain);
}

/** What the world refuses if the process is already down, or up. */
const refusable = ['start', 'crash', 'die', 'pause', 'resume'] as const;

/** The words after `run`: a milestone, `settled`, or a condition. */
function runWords(before: readonly string[], names: readonly string[], entry: ProtocolEntry): readonly string[] {
  const [first, ...rest] = before;
  if (first === undefined) return ['settled', 'until', ...entry.protocol.milestones];
  if (first === 'until') return conditionWords(rest, names, entry);
  return rest.length === 0 ? names : [];
}

function firstWords(help: readonly VerbHelp[]): readonly Completion[] {
  const found = new Map<string, Completion>();
  for (const { form, example } of help) {
    const word = form.split(' ')[0] ?? '';
    // PROCESS and other placeholders are not suggestions.
    if (word !== word.toUpperCase() && !found.has(word)) found.set(word, { word, form: `${form}   ${example}` });
  }
  return [...found.values()];
}

const plain = (word: string): Completion => ({ word, form: null });
