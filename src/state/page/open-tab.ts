import { assert } from '../../engine/kernel/assert';
import type { ProtocolTab } from '../../engine/runs/protocol-tab';
import type { ScenarioSource } from '../../engine/runs/registry';
import type { Workshop } from './compare/second-run';
import type { PageStore } from './contract';
import { playFromStart } from './open-and-play';
import { returnToRun } from './return-to-run';
import { playRoute } from './route';

/** The runs that were playing when the user chose another tab. */
const interrupted = new WeakSet<ScenarioSource>();

/** Goes on with the last run of this tab in this visit, or else plays its healthy run. The open tab only returns to Play. */
export function openTab(page: PageStore, { protocols, healthyRun }: ProtocolTab, workshop: Workshop): void {
  const { first, leftRuns, where, navigate } = page.getState();
  const { entry, scenario, isPlaying, life } = first.getState();
  if (protocols.includes(entry.protocol.id)) return where.route.screen === 'play' ? undefined : navigate(playRoute);
  if (isPlaying || life?.isPaused === false) interrupted.add(scenario);
  else interrupted.delete(scenario);
  const left = leftRuns.lastOf(protocols);
  if (left === null) return playAlone(page, healthyRun, workshop);
  returnToRun(page, { ...left.where, route: playRoute, back: null, dialog: null }, workshop.clock);
  if (interrupted.delete(left.where.scenario)) first.getState().togglePlay();
}

/** Plays a shipped run without a second one, even if its question compares two. */
export function playAlone(page: PageStore, id: string, { registry: { scenarios } }: Workshop): void {
  const source = scenarios.find((each) => each.id === id);
  assert(source !== undefined, 'a tab names only runs of its own package');
  page.getState().moveOn((first) => {
    playFromStart(first, source);
    return {};
  });
}
