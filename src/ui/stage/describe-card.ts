import type { Face, Place } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import { describeDisk, holesBefore } from '../../engine/story/describe-disk';
import { statusParts } from '../../engine/story/describe-status';
import type { ScaledRing } from '../../engine/story/rings';
import { durationText } from '../../engine/text/duration-text';

/** The card in words, for a screen reader: its role, and what is on its disk. */
export function describeCard(name: string, place: Place, words: Translate, face?: Face): string {
  const era = place.kept === null && face?.era ? words(face.era) : '';
  const status = statusParts(place, words, face);
  // The name of a control begins with its visible heading, which voice control listens for.
  const parts = face?.hasEraInTitle ? status.toSpliced(1, 0, era) : [...status, era];
  const card = [name, ...parts].filter((part) => part !== '').join(' ');
  const kept = describeDisk({ kept: place.kept && (face?.kept ?? place.kept), cells: [] }, words);
  const disk = [...kept, ...describeLog(place, words)];
  return disk.length === 0 ? card : words('story.stage.card', { card, disk });
}

/** A listener must hear where the log begins, and be able to count up to an index. */
function describeLog({ cells: all, earlier }: Place, words: Translate): readonly string[] {
  const cells = all.filter(({ where }) => where !== 'missing');
  const log = cells.flatMap((cell, i) => [
    ...Array(holesBefore(cells, i)).fill(words('story.stage.hole')),
    ...describeDisk({ kept: null, cells: [cell] }, words),
  ]);
  return log.length === 0 ? [] : [words('story.stage.log', { earlier, count: cells.length, log })];
}

/** Adds the time that its ring has left to the text of a card. */
export const withRing = (card: string, { name, due }: ScaledRing, now: number, words: Translate): string =>
  words('story.stage.ring', { card, timer: words(name), time: durationText(Math.max(0, due - now)) });
