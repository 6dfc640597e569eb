import type { NewServer } from '../../engine/contract/member-changes';
import { assert } from '../../engine/kernel/assert';
import { carryOver } from '../../engine/kernel/carry-over';
import { type Instant, instant, type ProcessId } from '../../engine/kernel/ids';
import { revisionOf } from '../../engine/kernel/revision';
import { extend, intervene } from '../../engine/kernel/run';
import { last } from '../../engine/kernel/vector';
import { isRunning, processOf } from '../../engine/kernel/world';
import type { AnyTrace } from '../../engine/runs/any-trace';
import { carriedRun } from '../../engine/runs/carried-run';
import { runLine } from '../../engine/runs/command-line';
import { withChangedFields } from '../../engine/runs/same-run';
import { currentTrace, worldAtPlayhead } from '../../engine/runs/selectors';
import { readParts } from '../../engine/scenario/script';
import { demonstrated } from '../player/acts/acting';
import { remembering } from '../player/acts/history';
import { shownRun } from '../player/acts/shown-run';
import type { PlayerState, PlayerStore } from '../player/contract';
import { storeOver } from '../player/player-state';

/** A leader that has not committed a change after so many steps has no majority for it. */
const mostSteps = 2000;

/** The server that the user could add at the moment shown. */
export const newServerIn = (state: PlayerState): NewServer | null =>
  state.entry.story.members?.newServer(state.scenario.parts.fields, worldAtPlayhead(state.life ?? state)) ?? null;

/** Starts a new server and asks the leader to add it, as one step for Undo. Returns whether that was possible. */
export function addServer(player: PlayerStore): boolean {
  const { get, set } = storeOver(player.getState, player.setState);
  const before = get();
  const server = newServerIn(before);
  if (server === null) return false;
  const { entry } = before;
  const scenario = withChangedFields(before.scenario, server.fields);
  const fields = { ...server.fields, revision: String(revisionOf(currentTrace(before).setup)) };
  const read = readParts({ file: scenario.id, parts: { ...scenario.parts, lines: [], fields } }, [entry]);
  assert(read.ok, 'a new server has a valid setup');
  const run = { ...carriedRun(shownRun(before), (trace) => carryOver(trace, read.script.setup)), scenario };
  const lines = [`start ${server.name}`, server.command];
  const { isDone, changes } = demonstrated(
    { ...before, ...run, life: null },
    (past) => {
      const asked = afterLines(before, past, lines);
      // A leader without a majority counts as at rest, although the new server can give it one.
      return asked && (untilAnswered(asked) ?? asked);
    },
    server.command,
  );
  set(isDone ? { ...run, ...changes, ...remembering(before, server.command) } : changes);
  if (isDone) get().play();
  return isDone;
}

/** Sends the request that removes a server, and stops that server if the leader has taken it. It is one step for Undo. */
export function removeServer(player: PlayerStore, command: string, id: ProcessId): void {
  const state = player.getState();
  const asked = (past: AnyTrace): AnyTrace | null => afterLines(state, past, [command]);
  const isGone = ({ head }: AnyTrace): boolean => state.entry.story.members?.isRemoved(head.world, id) === true;
  // A dead server needs no stop. With a rule that the user has written, the command tells why it is refused.
  if (!isRunning(processOf(worldAtPlayhead(state.life ?? state), id)) || currentTrace(state).setup.code)
    return void state.command(command);
  state.demonstrate((past) => {
    const trace = asked(past);
    if (trace === null || !isGone(trace)) return trace;
    // A leader that removes itself must first commit that.
    const ready = last(trace.head.world.requests)?.target === id ? untilAnswered(trace) : trace;
    const stopped = ready && isGone(ready) ? intervene(ready, { type: 'crash', process: id }) : null;
    return stopped?.ok ? stopped.trace : trace;
  }, command);
}

function afterLines(state: PlayerState, past: AnyTrace, lines: readonly string[]): AnyTrace | null {
  const now: Instant = instant(Math.floor((state.life ?? state).playhead));
  let trace = past;
  for (const line of lines) {
    const result = runLine(line, state.entry, trace, now);
    if (result.type === 'problem') return null;
    trace = result.trace;
  }
  return trace;
}

function untilAnswered(asked: AnyTrace): AnyTrace | null {
  let trace: AnyTrace | null = asked;
  while (trace !== null && !last(trace.head.world.requests)?.outcome)
    trace = trace.steps.length < asked.steps.length + mostSteps ? extend(trace) : null;
  return trace;
}
