import type { Act } from '../../../engine/kernel/act';
import { isByHand } from '../../../engine/kernel/by-hand';
import { type Instant, instant } from '../../../engine/kernel/ids';
import { runLimits } from '../../../engine/kernel/limits';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { intervene, rewind } from '../../../engine/kernel/run';
import { toArray } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { runLine } from '../../../engine/runs/command-line';
import { commandText } from '../../../engine/runs/command-text';
import { maxBranches } from '../../../engine/runs/limits';
import type { Notice } from '../../../engine/runs/notice';
import { placeAt } from '../../../engine/runs/place-at';
import { currentTrace } from '../../../engine/runs/selectors';
import { endOf, instantOf, lastStep } from '../../../engine/runs/timeline';
import { isForTime, limitOf } from '../../../engine/scenario/execute';
import { readCommand } from '../../../engine/scenario/script';
import { isChanged } from '../branches/branches';
import { fork } from '../branches/fork';
import type { PlayerActions, PlayerState, Position } from '../contract';
import { moved, type Store } from '../playback/transport';
import { atViewPosition } from '../position';
import { beginTelling } from '../story/partly-told';
import { pendingPoint } from '../story/played-point';
import { storyOfAct } from '../story/story-end';
import { remembering } from './history';
import { keyActs } from './key-acts';
import { runInKnownFuture } from './run-known';

/** The command log keeps this many lines. */
export const longestLog = 500;

/** Acts of the mouse and typed commands. Both happen at the playhead. */
export function createActing({ get, set }: Store): Pick<PlayerActions, 'act' | 'actByKey' | 'command' | 'demonstrate'> {
  const carryOut = ({ isDone, changes }: Deed, waits = false): boolean => {
    const hasActed = changes.branches !== undefined;
    const next = { ...get(), ...changes };
    // The story continues on its own. If it is over, do not play: that would restart it. In the Workbench you decide when
    // time passes.
    const continues = next.step < lastStep(currentTrace(next));
    const plays = isDone && hasActed && continues && !waits && !next.isWorkbench;
    set(plays ? { ...changes, partlyTold: beginTelling(next) } : changes);
    if (plays) get().play();
    return isDone;
  };
  return {
    act: (act) => carryOut(acted(get(), [act].flat())),
    demonstrate: (continued, name) => {
      if (carryOut(demonstrated(get(), continued, name), true)) get().play();
    },
    actByKey: (key) => keyActs[key](atViewPosition(get())),
    command: (text, options) => {
      const line = text.trim();
      const until = instantMeant(get(), line);
      if (until === null) return carryOut(commanded(get(), line), options?.waits);
      set(said(get(), line, null));
      get().runTo(until, line);
      return true;
    },
  };
}

/** The instant to which a `run` command goes. Null for every other command. */
function instantMeant(state: PlayerState, line: string): Instant | null {
  const read = readCommand(line, state.entry, currentTrace(state));
  const goal = read.ok && read.command?.verb === 'run' ? read.command.until : null;
  return goal !== null && isForTime(goal) ? limitOf(now(state), goal) : null;
}

interface Deed {
  readonly isDone: boolean;
  readonly changes: Partial<PlayerState>;
}

export function acted(state: PlayerState, acts: readonly Act<ProtocolTypes>[]): Deed {
  let trace = upToPlayhead(state);
  const commands: string[] = [];
  for (const act of acts) {
    const values = { command: commandText(act, trace, state.entry) };
    const result = intervene(trace, act, now(state));
    if (!result.ok) return refused({ kind: 'error', id: `refused.${result.refusal}`, values });
    if (result.trace.steps.length > runLimits.steps) return refused({ kind: 'error', id: 'refused.tooLong', values });
    trace = result.trace;
    commands.push(values.command);
  }
  const command = commands.join('; ');
  return changed(state, trace, command, {
    kind: 'info',
    about: 'command',
    id: 'commands.done',
    values: { command },
  });
}

export function demonstrated(state: PlayerState, continued: (past: AnyTrace) => AnyTrace | null, name: string): Deed {
  const past = upToPlayhead(state);
  const trace = continued(past);
  if (trace === null) return refused({ kind: 'error', id: 'logs.notShown', values: {} });
  const deed = changed(state, trace, name, null);
  const step = lastStep(past);
  // The verbs of a selected process would hold the clock.
  const atStart = { playhead: instantOf(past, step), step, seen: step, selection: null, commandLog: state.commandLog };
  return deed.isDone ? { isDone: true, changes: { ...deed.changes, ...atStart } } : deed;
}

function commanded(state: PlayerState, line: string): Deed {
  if (line === '') return { isDone: true, changes: {} };
  const past = upToPlayhead(state);
  const result = runInKnownFuture(line, state) ?? runLine(line, state.entry, past, now(state));
  if (result.type === 'problem') return { isDone: false, changes: { problem: result.problem, notice: null } };
  const { trace, clock, notice } = result;
  if (trace.interventions.length > past.interventions.length) return changed(state, trace, line, notice);
  // Only time passed, or the user asked something. The known future stays as it is.
  return { isDone: true, changes: { ...elapsed(state, clock), ...said(state, line, notice) } };
}

/** An act keeps all that the stage has shown since the end of the story, so its timers are those of the rings. */
const present = (state: PlayerState): Position => state.life ?? state;

/** While a run plays, the playhead can be between two microseconds. */
const now = (state: PlayerState): Instant => instant(Math.floor(present(state).playhead));

/** The run up to the playhead. An act there starts a new future. */
const upToPlayhead = (state: PlayerState): AnyTrace => rewind(currentTrace(present(state)), present(state).step);

const refused = (notice: Notice): Deed => ({ isDone: false, changes: { notice, problem: null } });

function said(state: PlayerState, text: string, notice: Notice | null): Partial<PlayerState> {
  return { commandLog: [...state.commandLog, { text, at: now(state) }].slice(-longestLog), notice, problem: null };
}

/** Goes to the goal of a `run` command and stays there, even if the run was playing. */
function elapsed(state: PlayerState, clock: Instant): Partial<PlayerState> {
  if (clock <= present(state).playhead) return {};
  return { ...moved(state, placeAt(currentTrace(state), clock)), isPlaying: false, running: null };
}

/** Whether the new branch lacks faults, or requests of the user. Otherwise a comparison would show more than one difference. */
const leavesOut = (state: PlayerState, branch: number): boolean =>
  branch !== state.branch &&
  toArray(currentTrace(state).interventions).some(
    ({ step, act }) => step > state.step && !(act.type === 'request' && (act.isAdded === true || !isChanged(state))),
  );
const left: Notice = { kind: 'info', about: 'leftScenario', id: 'commands.left', values: {} };

/** What an act does to the future, if the user might not expect it. */
function sideEffect(state: PlayerState, branch: number): Notice | null {
  if (pendingPoint(state) !== null)
    return { kind: 'info', about: 'confirmation', id: 'commands.pointCancelled', values: {} };
  return leavesOut(state, branch) ? left : null;
}

function changed(state: PlayerState, trace: AnyTrace, text: string, notice: Notice | null): Deed {
  // By hand, the next choice must not wait for a film of disks and connections.
  const skips = isByHand(trace.head.world);
  const told = state.isWorkbench && !skips ? trace : storyOfAct(state, trace);
  const reached = skips ? told : trace;
  const forked = fork(state, told, text);
  if (forked.branches.length > maxBranches)
    return refused({ kind: 'error', id: 'refused.tooManyBranches', values: { most: maxBranches } });
  return {
    isDone: true,
    changes: {
      ...forked,
      ...remembering(state, text),
      ...said(state, text, notice?.about === 'command' ? (sideEffect(state, forked.branch) ?? notice) : notice),
      ...(skips && { isPlaying: false, running: null }),
      playhead: endOf(reached),
      step: lastStep(reached),
      seen: lastStep(reached),
    },
  };
}
