import type { Face, Place } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import type { AlignedLog } from './card-cells';
import type { Line } from './line-of-parts';
import type { Box, Row } from './row';
import type { Sizes } from './sizes';
import type { Pointed } from './use-pointed';

export interface CardProps {
  readonly box: Box;
  readonly row: Row;
  readonly sizes: Sizes;
  readonly place: Place;
  readonly face: Face;
  /** For whom it voted before its present vote. */
  readonly before: string | null;
  readonly words: Translate;
  /** Replaces the line that says what the process does. */
  readonly cause?: Line | null;
  readonly log?: AlignedLog | null;
  readonly pointed?: Pointed | null;
  readonly markedDisk?: number | undefined;
}
