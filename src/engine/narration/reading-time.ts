import type { Translate } from '../i18n/translator';
import type { AnyTrace } from '../runs/any-trace';
import { endOf } from '../runs/timeline';
import { type PacedReading, readingOf, usualLatency } from '../story/reading';
import type { Scene, Telling } from '../story/telling';

/** The clock for a reader of these words. */
export const readingAloud = (trace: AnyTrace, telling: Telling, words: Translate): PacedReading =>
  readingOf(telling, endOf(trace), usualLatency(trace), (scene) => secondsToRead(scene, words));

export const secondsToRead = ({ claim: { says, because } }: Scene, words: Translate): number =>
  readingSeconds([says, because].map((each) => (each === null ? '' : words(each))).join(' '));

/** One second, and time for each word. Two Chinese characters count as a word and a half. */
export function readingSeconds(text: string): number {
  const characters = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  const words = text.match(/[A-Za-z0-9][^\s\p{Script=Han}]*/gu)?.length ?? 0;
  return 1 + 0.17 * (words + 0.75 * characters);
}
