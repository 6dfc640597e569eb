import type { ProtocolEntry } from '../../engine/contract/entry';
import { instant } from '../../engine/kernel/ids';
import type { AnyTrace } from '../../engine/runs/any-trace';
import { madeRunOf } from '../../engine/runs/made-run';
import { endOf, lastStep } from '../../engine/runs/timeline';
import type { Language, PlayerStore } from '../player/contract';
import { playerOf } from '../player/create-player';
import type { Clock } from '../player/playback/playback';

export interface Shown {
  readonly entry: ProtocolEntry;
  readonly trace: AnyTrace;
  readonly language: Language;
  readonly clock: Clock;
}

/** A player in which the user can act. */
export function openPlayer({ entry, trace, language, clock }: Shown): PlayerStore {
  const { scenario } = madeRunOf(trace, entry, '');
  const run = { entry, scenario, trace, notes: [], problem: null };
  const player = playerOf(run, { entries: [entry], scenarios: [] }, clock, { language, isWorkbench: false });
  player.setState({ step: lastStep(trace), playhead: endOf(trace) });
  return player;
}

/** A player that never gets past the end of its run, and takes no acts. It does not know the future, so no view can reveal it. */
export function sealedPlayer(shown: Shown): PlayerStore {
  const { entry, trace } = shown;
  const player = openPlayer({ ...shown, entry: { ...entry, dialect: { ...entry.dialect, isSettled: () => true } } });
  const { branches } = player.getState();
  const end = endOf(trace);
  player.setState({ select: () => undefined, act: () => false, actByKey: () => undefined, command: () => false });
  // This is the first listener, so it takes back a step too many before any view is notified.
  player.subscribe(({ branches: now, step, playhead, isPlaying }) => {
    if (now === branches && playhead <= end) return;
    const [known, at] = [Math.min(step, lastStep(trace)) as typeof step, instant(Math.min(playhead, end))];
    player.setState({ branches, step: known, seen: known, playhead: at, isPlaying: isPlaying && at < end });
  });
  return player;
}
