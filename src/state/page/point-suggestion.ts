import type { WhatIf } from '../../engine/contract/story';
import { oncePer } from '../../engine/kernel/once-per';
import { last, toArray } from '../../engine/kernel/vector';
import { hasCutLink, nameIn } from '../../engine/kernel/world';
import { currentTrace, runUpTo, worldAtPlayhead } from '../../engine/runs/selectors';
import { interruptedRequests } from '../../engine/story/interrupted';
import type { Telling } from '../../engine/story/telling';
import { buttonsOf } from '../player/acts/buttons';
import type { PlayedPoint, PlayerState } from '../player/contract';
import { hasActed, hasQuickPace } from '../player/story/pace';
import { playedPoint } from '../player/story/played-point';
import { toldRun } from '../player/story/told-run';

const duringWrite: WhatIf = {
  asks: { id: 'story.ask.diesDuringWrite', values: {} },
  commands: [],
  point: 'only-leader',
};
const otherMoment: WhatIf = { ...duringWrite, asks: { id: 'story.ask.otherMoment', values: {} } };

/** After the first re-election, this leads a user to the crash points, if the others could elect one more leader. */
export function firstPoint(state: PlayerState): WhatIf | null {
  const { entry, playedPoints } = state;
  if (!hasQuickPace(state) || playedPoints.some(({ start }) => start.entry === entry)) return null;
  const world = worldAtPlayhead(state);
  if (hasCutLink(world) || world.processes.some(({ status }) => status === 'paused')) return null;
  if (leaderCount(toldRun(state).telling) !== 2 || !entry.story.buttons?.canSpareLeader?.(world)) return null;
  // The user's own kill has interrupted a write.
  const offer = offers.get(world) ?? (hasInterrupted(state) ? otherMoment : duringWrite);
  offers.set(world, offer);
  return offer;
}

/** A component asks in every frame. */
const offers = new WeakMap<object, WhatIf>();

const hasInterrupted = (state: PlayerState): boolean =>
  hasActed(state) && interruptedRequests(runUpTo(currentTrace(state), state.step), state.entry).length > 0;

const leaderCount = oncePer(
  ({ lanes }: Telling): number =>
    lanes.filter(({ spans }) => toArray(spans).some(({ place }) => place.role === 'leads')).length,
);

/** The act that finishes the lesson of the point that has just played. */
export function afterPoint(state: PlayerState): WhatIf | null {
  const played = playedPoint(state);
  if (played === null || last(currentTrace(state).interventions)?.step !== played.struckAt) return null;
  const { table } = played.start;
  if (played.point.victim !== undefined || played.fate?.type === 'halfDone') return whatOnReturn(played);
  if (table.request === 'write' && played.fate?.type === 'dropped') return victimReturns(played);
  const write = buttonsOf(state).find(({ id }) => id === 'write')?.effect;
  // With only one decision, even a chosen value gets its test from the next request.
  const isOpen = table.needsNextRequest && (played.fate === null || table.isDecided !== undefined);
  return isOpen && write?.type === 'command' ? nextRequest(write) : null;
}

// A component selects these, so each must stay the same object.
const askingForRestart = (id: string): ((played: PlayedPoint) => WhatIf) =>
  oncePer(({ trace, victim }: PlayedPoint): WhatIf => {
    const name = nameIn(trace, victim);
    return { asks: { id, values: { name } }, commands: [`start ${name}`] };
  });
const victimReturns = askingForRestart('story.ask.returnsWithWrite');
const whatOnReturn = askingForRestart('story.ask.onReturn');
const nextRequest = oncePer(
  ({ command }: { readonly command: string }): WhatIf => ({
    asks: { id: 'story.ask.nextValue', values: {} },
    commands: [command],
  }),
);
