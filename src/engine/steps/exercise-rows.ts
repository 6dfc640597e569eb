import { groupBy } from '../kernel/group-by';
import type { ProcessId, StepIndex } from '../kernel/ids';
import type { Facts, ProtocolTypes } from '../kernel/protocol';
import { nameIn, processOf } from '../kernel/world';
import { type Worlds, worldsOf } from '../messages/step-context';
import { isChosen } from './chosen-variables';
import { finishedWrite } from './disk-writes';
import { exerciseMessageOf, type GivenMessage, givenMessages } from './given-messages';
import { messageRoutes } from './message-routes';
import { combinedChanges } from './process-state';
import type { AnnotatedRun } from './reported-run';
import type { CellLines } from './rich-text';
import { changesCell, eventCell, fieldSpans, namesOf, routeSpan, titledLine } from './row-cells';
import { sharedCells } from './row-contents';
import { eventStepsOf, type RowChoice, type RowStep, type TableRow, tableRows } from './table-rows';
import { diskChanges, lostWrite, stillWriting, unfinishedWrite } from './unfinished-write';

export interface ExerciseRow extends TableRow {
  /** Its event, with everything that decides its cells and that no earlier row has. */
  readonly event: readonly EventPart[];
}

export interface EventPart {
  readonly lines: CellLines;
  /** If the lines are the content of messages, for which an exercise can ask. */
  readonly messages?: readonly GivenMessage[];
  /** Whether one of them was sent before the first row, so that it cannot follow from the table. */
  readonly isEarly?: boolean;
}

interface Sheet {
  readonly run: AnnotatedRun;
  readonly choice: RowChoice;
  readonly worlds: Worlds<ProtocolTypes>;
  /** The first step of the first row. */
  start: StepIndex | null;
  /** The number of the row of each step so far. */
  readonly rowsOfSteps: Map<StepIndex, number>;
  /** The steps in rows that the choice of variables has dropped, until a row that depends on them tells their changes. */
  readonly untold: Map<ProcessId | null, RowStep[]>;
}

/** The rows of the solution, as `tableRows` yields them. */
export function* exerciseRows(run: AnnotatedRun, choice: RowChoice): Generator<ExerciseRow | undefined> {
  const worlds = worldsOf(run.trace);
  const sheet: Sheet = { run, choice, worlds, start: null, rowsOfSteps: new Map(), untold: new Map() };
  const allRows = tableRows(run, { ...choice, variables: null, hiddenDecisions: [] });
  const dropsRows = Boolean(choice.variables ?? choice.hiddenDecisions?.length);
  for (const row of tableRows(run, choice)) {
    if (row && dropsRows) yield* noteDroppedRows(sheet, allRows, row);
    sheet.start ??= row?.steps[0].step.index ?? null;
    yield row && { ...row, event: eventParts(sheet, row) };
    for (const { step } of row?.steps ?? []) sheet.rowsOfSteps.set(step.index, row?.number ?? 0);
  }
}

function eventParts(sheet: Sheet, row: TableRow): readonly EventPart[] {
  const messages = row.steps.flatMap((step) => givenMessages(sheet.run, step));
  const alike = groupBy(messages, ({ name, fields }) => JSON.stringify([name, fields]));
  const event =
    messages.length === 0
      ? [{ lines: eventCell(sheet.run, row) }]
      : [...alike.values()].flatMap((same) => messageParts(sheet, row, same));
  return [
    { lines: takeUntold(sheet, row, messages) },
    ...event,
    { lines: [...diskLines(sheet, row), ...ownWriteLines(sheet, row)] },
  ].filter(({ lines }) => lines.length > 0);
}

/** Reads the rows with all variables up to the one that this row is made from. */
function* noteDroppedRows({ untold }: Sheet, all: Iterator<TableRow | undefined>, row: TableRow): Generator<undefined> {
  for (let next = all.next(); !next.done; next = all.next()) {
    if (next.value?.steps[0].step === row.steps[0].step) return;
    for (const step of next.value?.steps ?? []) {
      if (!untold.has(step.process)) untold.set(step.process, []);
      untold.get(step.process)?.push(step);
    }
    yield;
  }
}

/** The dropped changes of the processes that take a step in the row, and those of each sender up to its message. */
function takeUntold({ run, untold }: Sheet, { steps }: TableRow, messages: readonly GivenMessage[]): CellLines {
  const lastSteps = new Map<ProcessId | null, number>();
  for (const { from, sentIn } of messages) lastSteps.set(from, Math.max(lastSteps.get(from) ?? -1, sentIn ?? -1));
  for (const { process, step } of steps) lastSteps.set(process, step.index);
  const told = [...lastSteps].map(([id, last]) => {
    const own = untold.get(id) ?? [];
    const due = own.splice(0, own.findLastIndex(({ step }) => step.index <= last) + 1);
    return [id, { changes: combinedChanges(due.map(({ changes }) => changes)), decisions: [] }] as const;
  });
  return sharedCells(new Map(told), (content) => changesCell(run, content)).flatMap(({ processes, lines }) =>
    titledLine(run.words('export.exercise.meanwhile', { names: namesOf(run, processes) }), lines),
  );
}

/** With every step, the rows have the numbers of their steps. */
function placeOf({ choice }: Sheet, row: number): Facts {
  return choice.hasEveryStep
    ? { kind: 'step', number: String(choice.range.from + row) }
    : { kind: 'row', number: String(row) };
}

/** Who sends these equal messages to whom, and when, and then their content. */
function messageParts(
  sheet: Sheet,
  { steps: [{ event }] }: TableRow,
  same: readonly [GivenMessage, ...GivenMessage[]],
): readonly EventPart[] {
  const { run, start } = sheet;
  const { words } = run;
  const fate = event.type === 'message' && event.fate ? [{ text: words(event.fate), isBold: true }] : [];
  const routes = [...groupBy(same, ({ sentBefore }) => sentBefore)].flatMap(([row, ofAge]) => {
    const age = row === null ? [] : [{ text: words('export.exercise.sentBefore', placeOf(sheet, row)) }];
    return messageRoutes(ofAge).map((route) => [routeSpan(run, route), ...fate, ...age]);
  });
  const [{ name, fields }] = same;
  const isEarly = same.some(({ sentIn }) => sentIn === null || sentIn < (start ?? 0));
  return [{ lines: routes }, { lines: [[{ text: name }, ...fieldSpans(fields)]], messages: same, isEarly }];
}

/** The finished writes that go back to the same row share a line. */
function diskLines(sheet: Sheet, whole: TableRow): CellLines {
  const { run, rowsOfSteps } = sheet;
  const rowOfWrite = ({ writeCause }: RowStep): number | undefined =>
    writeCause === null ? undefined : rowsOfSteps.get(writeCause);
  const byRow = [...groupBy(eventStepsOf(whole), rowOfWrite)];
  return byRow.flatMap(([row, alike]) => {
    if (row === undefined) return alike.flatMap((each) => diskOf(sheet, each));
    const processes = alike.map(({ process }) => process);
    const names = byRow.length === 1 ? 'none' : namesOf(run, processes);
    return [fieldSpans([run.words('export.exercise.writeOf', { names, ...placeOf(sheet, row) })])];
  });
}

/** A row includes the writes that it begins. This names those that end later. */
function ownWriteLines({ run, choice }: Sheet, { steps }: TableRow): CellLines {
  if (choice.hasEveryStep) return [];
  const { variables = null } = choice;
  const isUnfinished = ({ step, writeChanges }: RowStep): boolean =>
    !steps.some(({ writeCause }) => writeCause === step.index) &&
    (writeChanges?.() ?? []).some((name) => isChosen(variables, name));
  return steps.flatMap((each) => (each.process !== null && isUnfinished(each) ? stillWriting(run, each.process) : []));
}

function diskOf(sheet: Sheet, shown: RowStep): CellLines {
  const { run, worlds } = sheet;
  const { step, event } = shown;
  if (event.type === 'local') return writeInProgress(sheet, shown);
  if (event.type === 'act') return lostWrite(run, worlds, step);
  const counts = event.fate === null && exerciseMessageOf(run, event.message, event.to).countsOwnDisk;
  return counts ? unfinishedWrite(run, worlds(step.index - 1), event.to) : [];
}

/** What a write that began in no row has saved. At any other local event, a process can wait for its disk before it reacts. */
function writeInProgress({ run, worlds }: Sheet, { step, process: id }: RowStep): CellLines {
  const world = worlds(step.index - 1);
  const process = id === null ? undefined : processOf(world, id);
  if (!process) return [];
  const write = finishedWrite(worlds, step);
  if (!write) return process.disk.writing ? [stillWriting(run, process.id)] : [];
  const name = nameIn(run.trace, process.id);
  const changes = diskChanges(run, world, process, write);
  return titledLine(run.words('export.exercise.written', { name }), changesCell(run, { changes, decisions: [] }));
}
