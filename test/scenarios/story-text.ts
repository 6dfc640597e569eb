import { createHash } from 'node:crypto';
import { createTranslator } from '../../src/engine/i18n/translator';
import { toArray } from '../../src/engine/kernel/vector';
import { type KeyScene, keyScenes, keySentencesOf } from '../../src/engine/narration/key-scenes';
import { currentTrace } from '../../src/engine/runs/selectors';
import type { Flight, Scene } from '../../src/engine/story/telling';
import type { PlayerStore } from '../../src/state/player/contract';
import { toldRun } from '../../src/state/player/story/told-run';

const words = createTranslator('en');

/**
 * The story of a run in English, as the page tells it. Each line has a step, its claim, and after `|` the reason.
 * `*` marks a key sentence, which shows while the run plays. If it has other words then, they follow after `>`.
 */
export function storyText(player: PlayerStore): string {
  // This computes the run to the end of its story.
  player.getState().play();
  player.getState().pause();
  const state = player.getState();
  const { scenes, flights } = toldRun(state).telling;
  const keys = keyScenes(toArray(scenes), keySentencesOf(state.entry.story, currentTrace(state).setup));
  return [...keys.flatMap(keyLines), '', tokensLine(toArray(flights)), ''].join('\n');
}

function keyLines({ claim, whole, covered }: KeyScene): readonly string[] {
  const headline = words(claim.says);
  return [
    ...sceneLines(whole, '*'),
    ...(headline === words(whole.claim.says) ? [] : [`      > ${headline}`]),
    ...covered.flatMap((scene) => sceneLines(scene, ' ')),
  ];
}

function sceneLines({ step, claim: { chapter, says, because } }: Scene, mark: string): readonly string[] {
  const line = `${String(step + 1).padStart(5)} ${mark} ${words(says)}${because === null ? '' : ` | ${words(because)}`}`;
  return chapter === null ? [line] : [`# ${words(chapter)}`, line];
}

function tokensLine(flights: readonly Flight[]): string {
  const messages = flights.filter(({ tokens }) => tokens.length > 0).map(({ id, tokens }) => [id, tokens]);
  const checksum = createHash('sha256').update(JSON.stringify(messages)).digest('hex').slice(0, 16);
  return `tokens of ${messages.length} messages: ${checksum}`;
}
