import { runOf } from '../player/acts/history';
import type { PlayerState, PlayerStore } from '../player/contract';
import type { Clock } from '../player/playback/playback';
import { fresh } from '../player/player-state';
import { headingIn } from '../player/story/heading';
import { joinRuns } from './compare/lock-step';
import type { PageStore, Whereabouts } from './contract';

/** Goes to an earlier place of this visit. Its runs are paused, and as the user has left them, with what Undo can take back. */
export function returnToRun(page: PageStore, where: Whereabouts, clock: Clock): void {
  const { route, back, dialog, scenario, pair, origin } = where;
  const { leftRuns, moveOn } = page.getState();
  const left = leftRuns.of(scenario);
  moveOn((first) => {
    if (left === null) return { back, dialog, origin };
    bringBack(first, left.first);
    if (left.second && pair && pair.runs[1] === left.where.pair?.runs[1]) bringBack(pair.runs[1], left.second);
    return { back, dialog, origin, pair: pair && joinRuns(page, pair.runs[1], clock, pair.crux) };
  }, route);
}

function bringBack(player: PlayerStore, left: PlayerState): void {
  const { pause, language, isWorkbench } = player.getState();
  const { scenario, seen, life, commandLog, undoable, redoable } = left;
  pause();
  player.setState({
    ...fresh,
    ...runOf(left),
    ...headingIn(scenario, language),
    seen,
    life: isWorkbench ? null : life,
    commandLog,
    undoable,
    redoable,
  });
}
