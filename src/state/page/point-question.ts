import type { CrashTable } from '../../engine/contract/crash-point';
import type { WhatIf } from '../../engine/contract/story';
import { oncePer } from '../../engine/kernel/once-per';
import { last } from '../../engine/kernel/vector';
import { hasCutLink } from '../../engine/kernel/world';
import { currentTrace, worldAtPlayhead } from '../../engine/runs/selectors';
import type { PlayerState } from '../player/contract';
import { hasQuickPace } from '../player/story/pace';
import { playedPoint } from '../player/story/played-point';

/** The question of a crash point that follows from the end of this run. */
export function pointQuestion(state: PlayerState): WhatIf | null {
  const { entry, playedPoints } = state;
  const question = typeof entry.crashPoints === 'object' ? entry.crashPoints.question : undefined;
  if (question === undefined || !hasQuickPace(state)) return null;
  if (playedPoints.some(({ start, point }) => start.entry === entry && point.id === question.point)) return null;
  const [world, played] = [worldAtPlayhead(state), playedPoint(state)];
  const isLastAct = played !== null && last(currentTrace(state).interventions)?.step === played.struckAt;
  return !hasCutLink(world) && question.isDue(world, isLastAct ? played.point.id : null) ? asWhatIf(question) : null;
}

// A component selects it, so it must stay the same object.
const asWhatIf = oncePer(
  ({ asks, point }: NonNullable<CrashTable['question']>): WhatIf => ({ asks, commands: [], point }),
);
