import type { PerformedStop } from '../../../../engine/lessons/perform-lesson';
import type { Picture } from '../../../../engine/lessons/staging';
import { compactMeasures, type Kind, type Measures, measure } from '../../../../ui/layout/measures';
import { viewBelow, viewOf } from './view-of';

/** The part of the page's stage that a stop shows: from `top` to the height of the measures. */
export interface Frame {
  readonly measures: Measures;
  readonly top: number;
}

const besideText = compactMeasures(820, 900);
const designs: Readonly<Record<Kind, Measures>> = {
  laptop: besideText,
  compact: besideText,
  projector: measure({ width: 1280, height: 720 }, true),
  phone: measure({ width: 390, height: 844 }, false),
};

const lanes: Readonly<Record<Kind, Omit<Measures['time'], 'top'>>> = {
  laptop: besideText.time,
  compact: besideText.time,
  projector: { head: 40, pitch: 27, bar: 19 },
  phone: { head: 36, pitch: 17, bar: 12 },
};

/** The stage of a stop, on a page of this kind. */
export function frameOf(kind: Kind, picture: Picture): Frame {
  const design = designs[kind];
  const { card, fullCard, sky, gap } = design;
  const hidesDisks = picture === 'cards' || viewOf(picture) !== null || (picture === 'time' && kind === 'phone');
  const cards = hidesDisks ? card.memory : Math.max(card.memory + card.disk, fullCard.memory + fullCard.disk);
  const end = card.top + cards;
  const time = { ...lanes[kind], top: end + gap };
  const height = picture === 'time' ? time.top + time.head + 5 * time.pitch + gap / 2 : end + 4;
  return { measures: { ...design, height, time, hidesDisks }, top: sky.top - 8 };
}

/** What picture.css gives the headline and the controls on a phone. */
const aroundStage = 113;

/** The height of a stop's picture on a phone, in design units. A view or a history has no height until it is drawn. */
export function heightOnPhone({ picture, stretch, history }: PerformedStop): number | undefined {
  if (history !== undefined || viewBelow(stretch.entry, picture) !== null) return undefined;
  const { measures, top } = frameOf('phone', picture);
  return measures.height - top + aroundStage;
}
