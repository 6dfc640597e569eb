import type { ProtocolEntry } from '../contract/entry';
import type { Goal } from '../contract/model';
import type { InFlight } from '../kernel/agenda';
import type { ProcessId, StepIndex } from '../kernel/ids';
import { inFlight } from '../kernel/intervene';
import type { ProcessEvent, ProtocolTypes } from '../kernel/protocol';
import { eventName, repeat, rewind, worldAt } from '../kernel/run';
import { last, slice, toArray } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import { foresee } from '../runs/foresee';
import { openScenario } from '../runs/opening';
import type { ScenarioSource } from '../runs/registry';
import { commandLines } from '../runs/scenario-text';
import { type StepNote, writeActs } from '../scenario/write-acts';
import { foundId } from './found-id';
import { foundParts } from './found-text';
import { withAllRules } from './plan';
import type { Replay } from './replay';

export interface ProcessStep {
  readonly step: StepIndex;
  readonly process: ProcessId;
}

export interface Crux extends ProcessStep {
  /** The step that needed the rule. The story can tell it later, at `step`. */
  readonly cause: StepIndex;
  /** What the story does not tell by itself. */
  readonly notes: readonly StepNote[];
}

/** A run that the checker has found. */
export interface FoundRun extends Replay {
  readonly goal: Pick<Goal<ProtocolTypes>, 'expectations' | 'expectedAlong'> | null;
  /** What the user asked for, if no property is broken. No alarm would point at it. Empty if the story says it. */
  readonly answer?: string;
  /** What has happened before the run. The run with the rule tells it too. */
  readonly past?: readonly StepNote[];
  /** What neither the story nor the crux tells. */
  readonly notes?: readonly StepNote[];
  /** Where the run needed the rule that is off. Null if no process would have acted differently with it. */
  readonly crux?: Crux | null;
}

export interface Titled {
  readonly found: FoundRun;
  /** One text for all languages, or one for each. */
  readonly title: string | Readonly<Record<string, string>>;
}

export function scenarioOf(
  { entry, run, trace, goal, answer, crux, past = [], notes: more = [] }: FoundRun,
  title: Titled['title'],
  summary = '',
): ScenarioSource {
  const last = run.acts.at(-1);
  // The story says more about the answer to a request than a note could.
  const isTold = last?.act.type === 'request' && last.step === run.steps - 1;
  const ending = !answer || isTold ? [] : [{ step: run.steps - 1, text: answer }];
  // Of two notes for one step, the later one is shown.
  const notes = [...past, ...more, ...(crux?.notes ?? []), ...ending];
  const steps = Math.max(run.steps, ...notes.map(({ step }) => step + 1));
  const noted = steps === run.steps ? trace : repeat(entry.protocol, { ...run, steps });
  const parts = foundParts(entry, noted, title, goal, notes);
  return { id: foundId, parts: { ...parts, fields: { ...parts.fields, ...(summary && { summary }) } } };
}

interface TwinTexts {
  readonly title: string;
  readonly summary?: string;
  notes?(twin: AnyTrace): readonly StepNote[];
}

/** The same acts with all rules on. */
export function withRulesOn(
  found: FoundRun,
  { parts }: ScenarioSource,
  { title, summary, notes }: TwinTexts,
): ScenarioSource {
  const { entry, run, trace } = found;
  const dropped = ['rules', 'summary', ...withAllRules(entry, run.setup).forbidden];
  const fields = Object.fromEntries(Object.entries(parts.fields).filter(([key]) => !dropped.includes(key)));
  const sourceOf = (lines: readonly string[], more = {}): ScenarioSource => ({
    id: `${foundId}-with-rules`,
    parts: { fields: { ...fields, title, ...more }, firstLine: 1, lines },
  });
  const open: Open = (lines) => ({ lines, opened: openScenario(sourceOf(lines), { entries: [entry] }) });

  const { lines, opened } = withoutNewLosses(possibleActs(trace, entry, open), trace, open);
  if (!opened.ok) return sourceOf(lines);
  const whole = foresee(opened.trace, entry);
  const noted = notes && withNotes(opened.trace, whole, entry, notes(whole));
  // The summary says that no property is broken.
  return sourceOf(noted ?? lines, whole.violations.length === 0 && summary ? { summary } : {});
}

/** Commands, and the run that they give with all rules on. */
interface Attempt {
  readonly lines: readonly string[];
  readonly opened: ReturnType<typeof openScenario>;
}

type Open = (lines: readonly string[]) => Attempt;

/**
 * The acts wait for the same messages if those still come. Otherwise they come at the same instants, without those that are no
 * longer possible, such as the loss of a message that is never sent.
 */
function possibleActs(trace: AnyTrace, entry: ProtocolEntry, open: Open): Attempt {
  // A rule can make a commit later. An act that waited for it would come later too, and the timing would seem to be the cure.
  const written = writeActs(trace, entry, [], { milestones: false });
  const same: Open = (lines) => open(renumbered(lines, trace, open));
  const waiting = same(written.slice(0, written.findLastIndex((line) => !line.startsWith('run ')) + 1));
  let attempt = waiting.opened.problem?.place ? same(commandLines(trace, entry)) : waiting;
  while (attempt.opened.problem?.place && attempt.opened.problem.place.line <= attempt.lines.length)
    attempt = open(attempt.lines.toSpliced(attempt.opened.problem.place.line - 1, 1));
  return attempt;
}

/** A command can name a message by its number. With the rule, the same message can have another one. */
function renumbered(lines: readonly string[], trace: AnyTrace, open: Open): readonly string[] {
  const kindOf = ({ from, to, parcel }: InFlight<ProtocolTypes>) =>
    [from, to, parcel.type === 'message' && parcel.message.type].join();
  const numberAfter = (before: readonly string[], id: number): number => {
    const done = toArray(trace.interventions).find(({ act }) => 'message' in act && act.message === id);
    const { opened } = open(before);
    if (!done || !opened.ok) return id;
    const [ours, theirs] = [inFlight(worldAt(trace, done.step - 1)), inFlight(opened.trace.head.world)];
    const meant = ours.find((each) => each.id === id);
    const alike = (all: typeof ours) => all.filter((each) => meant && kindOf(each) === kindOf(meant));
    return alike(theirs)[alike(ours).findIndex((each) => each.id === id)]?.id ?? id;
  };
  const changed: string[] = [];
  for (const line of lines) changed.push(line.replace(/ #(\d+)/, (_, id) => ` #${numberAfter(changed, Number(id))}`));
  return changed;
}

/** The rule can postpone a crash and its restart. A late message must not get lost meanwhile, or that would seem to be the cure. */
function withoutNewLosses(attempt: Attempt, trace: AnyTrace, open: Open): Attempt {
  const { lines, opened } = attempt;
  if (!opened.ok || lostIn(opened.trace) <= lostIn(trace)) return attempt;
  const drift = (last(opened.trace.interventions)?.at ?? 0) - (last(trace.interventions)?.at ?? 0);
  const later = open(lines.map((line) => delayedBy(line, drift)));
  const isBetter =
    later.opened.ok && later.opened.problem === null && lostIn(later.opened.trace) < lostIn(opened.trace);
  return isBetter ? later : attempt;
}

/** The commands of a run with notes, which can be in its future `whole`. Null without notes. */
function withNotes(
  trace: AnyTrace,
  whole: AnyTrace,
  entry: ProtocolEntry,
  notes: readonly StepNote[],
): readonly string[] | null {
  const note = notes.at(-1);
  if (note === undefined) return null;
  const longer = note.step < trace.steps.length ? trace : rewind(whole, note.step);
  return writeActs(longer, entry, [], { milestones: false, notes });
}

/** The step of `twin` that matches the crux of `trace`: for example, the second RequestVote that S2 gets from S1. */
export function obeyedIn(twin: AnyTrace, trace: AnyTrace, crux: FoundRun['crux']): ProcessStep | null {
  if (!crux) return null;
  const kindOf = ({ process, event }: Handled): string =>
    [process, eventName(event), event.kind === 'message' && event.from].join();
  const missed = eventsIn(trace).find(({ step }) => step === crux.cause);
  const alike = (run: AnyTrace) => eventsIn(run).filter((each) => missed && kindOf(each) === kindOf(missed));
  return alike(twin)[alike(trace).findIndex(({ step }) => step === crux.cause)] ?? null;
}

interface Handled extends ProcessStep {
  readonly event: ProcessEvent<ProtocolTypes>;
}

/** The events that reach a process. The trace has a request only as an act, but the process handles it in that step. */
export function eventsIn({ steps, head }: AnyTrace): readonly Handled[] {
  const requests = toArray(head.world.requests);
  return toArray(steps).flatMap(({ index: step, occurrence }): readonly Handled[] =>
    occurrence.type === 'event'
      ? [{ step, process: occurrence.process, event: occurrence.event }]
      : requests
          .filter((each) => each.step === step)
          .map(({ id, request, at, target }) => ({
            step,
            process: target,
            event: { kind: 'request', id, request, at },
          })),
  );
}

/** The messages that get lost before the last act. */
const lostIn = ({ steps, interventions }: AnyTrace): number =>
  [...slice(steps, 0, last(interventions)?.step ?? 0)].filter(({ occurrence }) => occurrence.type === 'lost').length;

/** A command that delays a message by this many more microseconds. */
const delayedBy = (line: string, more: number): string =>
  line.replace(
    /^(delay .* by )(\d+)(us|ms)$/,
    (_, command, time, unit) =>
      `${command}${Number(time) * (unit === 'ms' ? 1000 : 1) + Math.ceil(more / 100) * 100}us`,
  );
