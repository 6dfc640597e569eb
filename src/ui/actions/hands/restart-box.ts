import type { Translate } from '../../../engine/i18n/translator';
import { textWidth } from '../../../engine/text/text-width';
import { dialOf, isUpright, memoryOf, type Shape, wordsRoomOf } from '../../stage/dial';
import type { Rectangle } from '../../stage/place-cause';
import { middleOf } from '../../stage/row';

export interface RestartBox extends Rectangle {
  readonly font: number;
  /** Otherwise it has room only for an icon. */
  readonly hasLabel: boolean;
}

/** A narrower button would be too hard to hit. The verbs of its card remain. */
const leastWidth = 24;

/** Where "Restart" stands on a dead card, clear of its name and of its words. Null if it has no room. */
export function restartBox(card: Shape, words: Translate): RestartBox | null {
  const { box, row, sizes, place, face } = card;
  const [dial, { bottom }] = [dialOf(card), memoryOf(card)];
  const font = row.smallestFont ?? sizes.kept;
  const labelled = textWidth(words('story.verb.restart'), font, true) + font * 0.6;
  if (face.footer || isUpright(card)) {
    const y = dial.y + dial.radius + (face.footer ? 2 : 7);
    const height = Math.min(font * 2, bottom - y - (face.footer ? font * 1.5 : 3));
    const hasLabel = labelled <= box.width - 6;
    const width = Math.min(box.width - 6, hasLabel ? labelled + font : height * 1.3);
    const isTooSmall = width < leastWidth || height < font * 1.3;
    return isTooSmall ? null : { x: middleOf(box) - width / 2, y, width, height, font, hasLabel };
  }
  const { left, room } = wordsRoomOf(card);
  const texts = [face.title ?? [], (place.kept === null && face.era) || []].flat();
  const wordFont = Math.min(sizes.words, room / 4.3);
  const beside = room - Math.max(0, ...texts.map((text) => textWidth(words(text), wordFont, true)));
  if (beside < leastWidth) return null;
  const free = beside - 3;
  const hasLabel = labelled <= free;
  const width = Math.max(leastWidth, Math.min(free, hasLabel ? labelled + font / 2 : font * 2));
  return { x: left + room - width, y: dial.y - font, width, height: font * 2, font, hasLabel };
}
