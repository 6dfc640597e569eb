import type { Face, Place } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import { describeDisk } from '../../engine/story/describe-disk';
import { describeStatus } from '../../engine/story/describe-status';
import type { ScaledRing } from '../../engine/story/rings';
import { durationText } from '../../engine/text/duration-text';

/** The card in words, for a screen reader: its role, and what is on its disk. */
export function describeCard(name: string, place: Place, words: Translate, face?: Face): string {
  const era = place.kept === null && face?.era ? words(face.era) : '';
  const card = [name, describeStatus(place, words, face), era].filter((part) => part !== '').join(' ');
  const disk = describeDisk({ ...place, kept: place.kept && (face?.kept ?? place.kept) }, words);
  return disk.length === 0 ? card : words('story.stage.card', { card, disk });
}

/** Adds the time that its ring has left to the text of a card. */
export const withRing = (card: string, { name, due }: ScaledRing, now: number, words: Translate): string =>
  words('story.stage.ring', { card, timer: words(name), time: durationText(Math.max(0, due - now)) });
