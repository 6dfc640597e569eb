import type { Instant } from '../../../engine/kernel/ids';
import type { CommandProblem } from '../../../engine/runs/notice';
import { areAkin, besideOf, isAboutBoth } from '../../../engine/runs/opening';
import type { ScenarioSource } from '../../../engine/runs/registry';
import type { PlayerStore } from '../../player/contract';
import { startOfStories, startOfStory } from '../../player/story/beginning';
import type { PageStore } from '../contract';
import { currentState } from '../current-run';
import { explainFromStart, isStartByHand } from '../open-and-play';
import { partedAt, twinsIn } from './differences';
import { joinRuns } from './lock-step';
import type { Pair } from './pair';
import { runOfScenario, type Workshop } from './second-run';

/** Shows a second run next to the current one, at the same moment. */
export function putBeside(page: PageStore, second: PlayerStore, workshop: Workshop): void {
  const { playhead, select } = currentState(page);
  select(null);
  page.getState().moveOn(() => ({ pair: pairAt(playhead, page, second, workshop) }));
}

/** Joins a second run to the first one, and pauses both at an instant. */
export function pairAt(playhead: Instant, page: PageStore, second: PlayerStore, { clock }: Workshop): Pair {
  const pair = joinRuns(page, second, clock);
  // Playing computes both runs to the end of their stories.
  second.getState().play();
  second.getState().stopAt(playhead);
  return pair;
}

/**
 * Opens a scenario as the second run. If it is no version of the current one, both stories begin, because a later moment of
 * one can be after the end of the other. Returns why that is not possible, or null.
 */
export function openBeside(page: PageStore, source: ScenarioSource, workshop: Workshop): CommandProblem | null {
  const { registry, clock } = workshop;
  const [player, current] = [page.getState().first, currentState(page)];
  const made = runOfScenario(source, workshop, current);
  if (!made.ok) return made.problem;
  const other = made.run.getState();
  const isVersion = source.id === current.scenario.id || source === besideOf(current.scenario, registry);
  if (isVersion && (isAboutBoth(current.scenario) || isAboutBoth(source))) {
    putBeside(page, made.run, workshop);
    player.getState().toEnd();
  } else if (isVersion && areAkin(current.entry, other.entry)) {
    putBeside(page, made.run, workshop);
    // At the beginning, two versions are the same. So show the result: the last moment when something becomes different.
    const parted = partedAt(twinsIn([player.getState(), made.run.getState()]));
    if (current.step < 0 || current.playhead === startOfStory(current))
      player.getState().stopAt(parted.at(-1) ?? current.playhead);
  } else {
    const start = startOfStories([current, other]);
    page.getState().moveOn(() => ({ pair: joinRuns(page, made.run, clock) }));
    player.getState().stopAt(start);
    if (!isStartByHand()) player.getState().play();
  }
  return null;
}

/**
 * Opens a run alone, even if two are shown. If its question compares two runs, it shows the results of both.
 */
export function openWithPartner(page: PageStore, source: ScenarioSource, workshop: Workshop): void {
  page.getState().moveOn((first) => {
    explainFromStart(first, source);
    return {};
  });
  const partner = besideOf(source, workshop.registry);
  if (partner !== undefined && isAboutBoth(source)) openBeside(page, partner, workshop);
}
