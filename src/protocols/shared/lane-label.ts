import type { StorySentence } from '../../engine/contract/story';

/** The epoch, term or ballot on a lane. A screen reader gets it inside the text `lane.era` of this catalogue. */
export const laneLabel = (catalogue: string, era: number | string): StorySentence => ({
  id: 'story.plain',
  quoteId: `${catalogue}.lane.era`,
  values: { text: String(era), era: String(era) },
});
