import { projected } from '../../../engine/lessons/lesson-text';
import type { PerformedStop } from '../../../engine/lessons/perform-lesson';
import { mapLanguages } from '../../../engine/lessons/stop-text';

/** The stop with only the text that the projector shows: no notes and no comments. */
export const projectedStop = <Stop extends PerformedStop>(stop: Stop): Stop => ({
  ...stop,
  comments: undefined,
  texts: mapLanguages(stop.texts, (text) => ({
    ...text,
    blocks: projected(stop, text.blocks),
    afterwards: projected(stop, text.afterwards),
  })),
});
