import type { Translate } from '../../../../engine/i18n/translator';
import { rewind } from '../../../../engine/kernel/run';
import { last } from '../../../../engine/kernel/vector';
import type { AnyTrace } from '../../../../engine/runs/any-trace';
import { currentTrace, runUpTo, worldAtPlayhead } from '../../../../engine/runs/selectors';
import { untilAnswered } from '../../../../engine/runs/shell-line';
import { lastStep } from '../../../../engine/runs/timeline';
import type { PlayerState, PlayerStore } from '../../../../state/player/contract';
import type { Aside, TerminalState } from '../../../../ui/panels/terminal';

export interface Outcome extends Partial<Pick<TerminalState, 'calledAt'>> {
  readonly isDone: boolean;
  readonly aside: Aside | null;
}

/** The run up to the moment at which an act would happen. */
export function presentTrace(player: PlayerStore): AnyTrace {
  const present = player.getState().life ?? player.getState();
  return runUpTo(currentTrace(present), present.step);
}

/** The stage plays a call. The Workbench has no running clock, so it jumps to the answer. */
export function runCommand(player: PlayerStore, command: string, t: Translate): Outcome {
  const before = player.getState();
  const isDone = before.command(command);
  const after = player.getState();
  const complaint = complaintIn(after, t);
  const call = last(worldAtPlayhead(after).requests);
  // A command that only lets time pass can cross a request of the scenario.
  const hasCalled = after.undoable !== before.undoable && call?.step === after.step;
  if (!isDone || hasCalled) after.dismissNotice();
  if (complaint !== null) return { isDone, aside: { text: complaint, isError: true } };
  if (hasCalled) {
    if (after.isWorkbench) jumpToAnswer(player);
    // The verbs of a selected card would hold the clock.
    else after.select(null);
    return { isDone, aside: null, calledAt: call.at };
  }
  if (!isDone || !/^run\b/.test(command)) return { isDone, aside: null };
  const passed = (after.running?.until ?? (after.life ?? after).playhead) - (before.life ?? before).playhead;
  const seconds = Math.round(passed / 1000) / 1000;
  return { isDone, aside: { text: t('zookeeper.service.panel.console.waited', { seconds }), isError: false } };
}

/** A user who has paused the call, or has acted since, wants the next line at this very moment. */
export function skipAnimation(player: PlayerStore, { calledAt }: TerminalState): void {
  const { interventions, head } = presentTrace(player);
  const call = last(head.world.requests);
  if (!player.getState().isPlaying || call?.at !== calledAt || call.step !== last(interventions)?.step) return;
  jumpToAnswer(player);
  const state = player.getState();
  if (state.step < lastStep(currentTrace(state))) state.play();
}

/** It stays where it is if no answer will come. */
function jumpToAnswer(player: PlayerStore): void {
  const state = player.getState();
  const { now } = untilAnswered(rewind(currentTrace(state), state.step), state.entry).head.world;
  if (now <= state.playhead) return;
  // A pause at the end of the story would also stop the live cluster.
  if (state.isLive) state.seek(now);
  else state.stopAt(now);
}

function complaintIn({ problem, notice }: PlayerState, t: Translate): string | null {
  if (problem === null) return notice?.kind === 'error' ? t(notice) : null;
  const { found, expected } = problem;
  return t(`zookeeper.service.panel.${found === '' ? 'missing' : 'wrong'}`, { found, expected: t(expected) });
}
