import { createTranslator } from '../i18n/translator';
import { firstIndex } from '../kernel/first-index';
import { oncePer } from '../kernel/once-per';
import type { AnyTrace } from '../runs/any-trace';
import { endOf, lastStep } from '../runs/timeline';
import { changedVotes } from '../story/changed-votes';
import { usualLatency } from '../story/reading';
import type { Scene } from '../story/telling';
import { type KeyScene, restingScene } from './key-scenes';
import type { Narration, NarrationOptions, QuickRun } from './narration';
import { lastBootOf, startAt } from './opening-scene';
import { quickPace, shortestSentence } from './quick-pace';
import { secondsToRead } from './reading-time';

/** Returns a function that gives the run with these key scenes its clock. A crash point tries more than one list of them. */
export function quickRunWith(
  { everyStep, restingAt }: Omit<Narration, 'quick'>,
  trace: AnyTrace,
  { language, scriptEnd }: NarrationOptions,
  opensInMotion: boolean,
): (keys: readonly KeyScene[]) => QuickRun {
  const { telling, chapters, opening } = everyStep;
  const words = createTranslator(language);
  const start = opening !== null && opening.step < scriptEnd ? startAt(opening, trace) : lastBootOf(trace);
  const usual = usualLatency(trace);
  const votes = changedVotes(telling.lanes, usual);
  const restsOn = (key: KeyScene): Scene => restingAt(restingScene(key), lastStep(trace));
  return oncePer((keys: readonly KeyScene[]): QuickRun => {
    const changes = votes.filter(({ to }) => !keys[firstIndex(keys, ({ at }) => at > to) - 1]?.isRushed);
    const toPace = { telling, keys, changes, restsOn, start, opensInMotion, end: endOf(trace), usual };
    const reading = quickPace(toPace, (scene) => secondsToRead(scene, words));
    const last = keys.at(-1);
    const lacksTime = last?.at === toPace.end && restsOn(last).invitation !== undefined;
    const secondsAtEnd = lacksTime ? Math.max(shortestSentence, secondsToRead(last, words)) : 0;
    return { telling, chapters, opening, keys, changes, reading, secondsAtEnd };
  });
}
