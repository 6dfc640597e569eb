import type { ProtocolEntry } from '../../../../engine/kernel/entry';
import { phrasesIn } from '../../../../engine/lessons/blocks';
import type { Picture } from '../../../../engine/lessons/staging';
import type { StopText } from '../../../../engine/lessons/stop-text';
import type { ViewName } from '../../../../engine/story/view-facts';
import { offeredViews } from '../../../../ui/band/views';

/** The view that takes the place of the disks. The time line does not: it stands below them. */
export const viewOf = (picture: Picture): ViewName | null =>
  picture === 'cards' || picture === 'disks' || picture === 'time' ? null : picture;

/** The view below the cards. A picture that names none includes the main view of its protocol. */
export const viewBelow = ({ mainView }: ProtocolEntry, picture: Picture): ViewName | null =>
  picture === 'cards' || picture === 'disks' ? (mainView ?? null) : viewOf(picture);

/** A picture stays from stop to stop, also into the run of a protocol that lacks its view. That run shows its disks. */
export function pictureFor(entry: ProtocolEntry, picture: Picture): Picture {
  const view = viewOf(picture);
  return view === null || offeredViews(entry).includes(view) ? picture : 'disks';
}

/** What the reader can see in backticks. */
export function quotesIn({ blocks, choices, afterwards }: StopText, isRevealed: boolean): readonly string[] {
  return [...phrasesIn(blocks), ...choices.flat(), ...(isRevealed ? phrasesIn(afterwards) : [])]
    .filter(({ style }) => style === 'code')
    .map(({ text }) => text);
}
