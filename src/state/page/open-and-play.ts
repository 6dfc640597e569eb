import { at } from '../../engine/kernel/vector';
import type { ScenarioSource } from '../../engine/runs/registry';
import { currentTrace } from '../../engine/runs/selectors';
import type { PlayerStore } from '../player/contract';
import { beginStory } from '../player/story/beginning';
import type { PageStore } from './contract';
import { currentRun } from './current-run';
import { prefersCalm } from './prefers-calm';
import { presenting } from './talk/presenting';

/** Whether a new run waits: for a speaker, or for users who prefer less motion. */
export const isStartByHand = (): boolean => prefersCalm() || presenting.get().isOn;

/** Replaces the current run with a scenario, and plays it. */
export function openAndPlay(page: PageStore, scenario: ScenarioSource): void {
  replaceRun(page, (player) => playFromStart(player, scenario));
}

/** Shows the run that `open` opens. On Play it replaces the current run, which can be one of a pair. */
export function replaceRun(page: PageStore, open: (player: PlayerStore) => void): void {
  const { where, closeDialog, moveOn } = page.getState();
  if (where.route.screen === 'play') {
    closeDialog();
    return open(currentRun(page.getState()));
  }
  moveOn((first) => {
    open(first);
    return {};
  });
}

export function playFromStart(player: PlayerStore, scenario: ScenarioSource): void {
  player.getState().open(scenario);
  playOpened(player);
}

/** Plays a scenario that the user has asked about. It is explained even if a tab has it too. */
export function explainFromStart(player: PlayerStore, scenario: ScenarioSource): void {
  playFromStart(player, scenario);
  player.setState({ explainsScript: true });
}

/** Plays a run that has just been opened, from where its story begins. */
export function playOpened(player: PlayerStore): void {
  const { scenario, play, pause, isWorkbench } = player.getState();
  if (!isWorkbench) beginStory(player);
  // A new cluster has no commands. Only playing computes its story, so it must begin to play even if it then waits.
  const isNew = scenario.parts.lines.length === 0;
  if (!isStartByHand() || isNew) play();
  if (isNew && !isWorkbench) skipBoots(player);
  if (isStartByHand()) pause();
}

/** The first sentence takes seconds. Processes that start one after the other during it would look dead. */
function skipBoots(player: PlayerStore): void {
  const { steps, setup } = currentTrace(player.getState());
  const last = at(steps, setup.processes.length - 1);
  if (last?.occurrence.type === 'boot') player.getState().seek(last.at);
}
