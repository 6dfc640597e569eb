import type { Translate } from '../../../engine/i18n/translator';
import type { Place } from '../../../engine/kernel/story';
import { describeDisk, describePart } from '../../../engine/story/describe-disk';
import { statusOf } from './card-memory';

/** The card in words, for a screen reader: its role, and what is on its disk. */
export function describeCard(name: string, place: Place, words: Translate): string {
  const card = [name, describeStatus(place, words)].filter((part) => part !== '').join(' ');
  const disk = describeDisk(place, words);
  return disk.length === 0 ? card : words('story.stage.card', { card, disk });
}

/** What the card says about memory, such as "follows S5". */
export function describeStatus(place: Place, words: Translate): string {
  const { word, rest } = statusOf(place);
  return [...(word === null ? [] : [word]), ...rest].map((part) => describePart(part, words)).join(' ');
}
