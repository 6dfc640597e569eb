import type { Translate } from '../../engine/i18n/translator';
import { type Face, isDown, isToken, type Place } from '../../engine/kernel/story';
import { describeDisk, describePart } from '../../engine/story/describe-disk';
import type { ScaledRing } from '../../engine/story/rings';
import { durationText } from '../../engine/text/duration-text';
import { plainFace } from './faces-in';

/** The card in words, for a screen reader: its role, and what is on its disk. */
export function describeCard(name: string, place: Place, words: Translate, face?: Face): string {
  const card = [name, describeStatus(place, words, face)].filter((part) => part !== '').join(' ');
  const disk = describeDisk(place, words);
  return disk.length === 0 ? card : words('story.stage.card', { card, disk });
}

/** What the card says about memory, such as "follows S5". */
export function describeStatus(place: Place, words: Translate, face: Face = plainFace(place)): string {
  const { title, lines: [line = []] = [place.stance] } = face;
  const marks = isDown(place) || line.some(isToken) ? [] : place.stance.filter(isToken);
  // The text of its ring has the time that a footer counts down.
  const footer = face.footer?.until === undefined ? (face.footer?.texts.slice(0, 1) ?? []) : [];
  return [...(title === null ? [] : [title]), ...marks, ...line, ...footer]
    .flatMap((part) => (isToken(part) && part.detail ? [part, part.detail.full] : [part]))
    .map((part) => describePart(part, words))
    .join(' ');
}

/** Adds the time that its ring has left to the text of a card. */
export const withRing = (card: string, { name, due }: ScaledRing, now: number, words: Translate): string =>
  words('story.stage.ring', { card, timer: words(name), time: durationText(Math.max(0, due - now)) });
