import type { ProtocolEntry } from '../../../../engine/contract/entry';
import { phrasesIn } from '../../../../engine/lessons/blocks';
import type { Phrase } from '../../../../engine/lessons/lesson';
import type { Picture } from '../../../../engine/lessons/staging';
import type { StopText } from '../../../../engine/lessons/stop-text';
import { sheetNameIn, viewNameIn } from '../../../../engine/story/named-view';
import { factsOfView, type ViewName } from '../../../../engine/story/view-facts';
import { offeredViews } from '../../../../ui/band/views';
import { offersSheet } from '../../../../ui/views/inside/load-inside';

/** The view that takes the place of the disks. The time line does not: it stands below them. */
export const viewOf = (picture: Picture): ViewName | null =>
  factsOfView(picture).isTimeLine ? null : viewNameIn(picture);

/** A picture that names no view includes the main view of its protocol. */
export const viewIn = ({ mainView }: ProtocolEntry, picture: Picture): ViewName | null =>
  viewNameIn(picture) ?? mainView ?? null;

/** The view below the stage. The time line is a part of the stage. */
export const viewBelow = (entry: ProtocolEntry, picture: Picture): ViewName | null =>
  factsOfView(picture).isTimeLine ? null : viewIn(entry, picture);

/** A picture stays from stop to stop, also into the run of a protocol that lacks its view. That run shows its disks. */
export function pictureFor(entry: ProtocolEntry, picture: Picture, isSealed = false): Picture {
  const sheet = sheetNameIn(picture);
  if (sheet !== null && !offersSheet(entry, sheet)) return 'disks';
  const view = viewOf(picture);
  if (view !== null && !offeredViews(entry).includes(view)) return 'disks';
  return isSealed && factsOfView(view).statesRules ? pictureFor(entry, entry.mainView ? 'disks' : 'logs') : picture;
}

/** What the reader can see in backticks. */
export const quotesIn = (text: StopText, isRevealed: boolean): readonly string[] => inStyle('code', text, isRevealed);

/** What the reader can see in bold. */
export const termsIn = (text: StopText, isRevealed: boolean): readonly string[] => inStyle('strong', text, isRevealed);

function inStyle(
  wanted: Phrase['style'],
  { blocks, choices, afterwards }: StopText,
  isRevealed: boolean,
): readonly string[] {
  return [...phrasesIn(blocks), ...choices.flat(), ...(isRevealed ? phrasesIn(afterwards) : [])]
    .filter(({ style }) => style === wanted)
    .map(({ text }) => text);
}
